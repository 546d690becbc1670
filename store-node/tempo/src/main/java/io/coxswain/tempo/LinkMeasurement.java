package io.coxswain.tempo;

/// One voter's measurement of its link to another.
///
/// @param roundTripMillis the usual round trip: a median, so that no pause of either end shows in it
/// @param jitterMillis by how much a round trip may be longer, where no pause or retransmission explains it
/// @param loss share of the messages that TCP had to send again, 0 to 1
/// @param rtoMillis TCP's retransmission timeout; 0: unknown
public record LinkMeasurement(
    String from,
    String to,
    double roundTripMillis,
    double jitterMillis,
    double loss,
    double rtoMillis) {
  /// Linux waits for a round trip and this.
  private static final double RTO_MARGIN_MILLIS = 200;

  /// Up to this, two losses in a row are not reckoned with; three never are.
  private static final double RARE_LOSS = 1e-3;

  /// How long a message may wait for its retransmissions, which back off by doubling.
  public double retransmissionMillis() {
    double rto = Math.max(rtoMillis, roundTripMillis + RTO_MARGIN_MILLIS);
    return loss <= 0 ? 0 : loss <= RARE_LOSS ? rto : 3 * rto;
  }
}
