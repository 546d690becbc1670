package io.coxswain.tempo;

/// One voter's measurements of itself, over the last hour.
///
/// @param observedMillis since its start
/// @param syncMillis 99th percentile of its log's disk sync
/// @param contactDelays by how much its gaps of contact with a quorum exceeded a heartbeat interval and a round trip, whenever it led
/// @param timerShare how much of its election timeout passed between two heartbeats of late, from 0
public record MemberMeasurement(
    String name,
    long observedMillis,
    double syncMillis,
    Tail pauses,
    Tail contactDelays,
    double timerShare) {}
