package io.coxswain.tempo;

/// The distance from one voter to another.
///
/// @param roundTripMillis without the delays that either host adds
public record LinkMeasurement(String from, String to, double roundTripMillis) {}
