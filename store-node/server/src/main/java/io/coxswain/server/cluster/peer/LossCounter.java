package io.coxswain.server.cluster.peer;

import io.coxswain.server.base.platform.TcpInfo;

/// Counts the segments that one connection has lost. Not thread-safe.
///
/// TCP also retransmits segments that are only delayed, and the receiver then reports the
/// duplicates. That report can be delayed just as long, so a retransmission counts as a loss only
/// after a later probe has been echoed.
final class LossCounter {
  private long counted;

  /// All retransmissions until `suspectedSinceNanos`. Later ones are left out, because their duplicates may not have been reported yet.
  private long suspected;

  private long suspectedSinceNanos;
  private long echoedNanos;

  LossCounter(long nowNanos) {
    suspectedSinceNanos = nowNanos;
    echoedNanos = nowNanos;
  }

  /// Records the echo of the probe that was sent at that time.
  void recordEcho(long sentNanos) {
    echoedNanos = sentNanos;
  }

  /// Leaves out all retransmissions so far.
  void skip(TcpInfo kernel) {
    suspected = kernel.retransmitted();
    counted = suspected - kernel.duplicates();
  }

  /// Returns the losses that were confirmed since the previous call.
  long confirm(TcpInfo kernel, long nowNanos) {
    if (echoedNanos - suspectedSinceNanos < 0) {
      return 0;
    }
    long confirmed = Math.max(0, suspected - kernel.duplicates() - counted);
    counted += confirmed;
    suspected = kernel.retransmitted();
    suspectedSinceNanos = nowNanos;
    return confirmed;
  }
}
