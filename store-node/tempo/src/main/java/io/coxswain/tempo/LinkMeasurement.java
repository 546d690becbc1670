package io.coxswain.tempo;

/// The network round-trip time from one voter to another.
///
/// @param roundTripMillis excludes the delays that either host adds
public record LinkMeasurement(String from, String to, double roundTripMillis) {}
