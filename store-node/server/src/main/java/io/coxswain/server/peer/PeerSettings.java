package io.coxswain.server.peer;

import io.coxswain.server.timing.Deadlines;
import java.time.Duration;

/// Bounds and paces of the transport.
///
/// @param messageBytesMax largest message taken in; an append holds at most 1 MiB or one larger entry
/// @param waitingMax messages that may wait on one link
/// @param waitingBytesMax bytes that may wait on one link
/// @param probeInterval how often an idle link is measured
/// @param deadlines for dials, silent connections and snapshots
/// @param redialMin first pause after a failed dial; doubles up to `redialMax`, each drawn between half and
///     the whole
/// @param redialMax longest pause between dials
/// @param warmUp for how long after a process was first met its round trips count in no percentile
/// @param snapshotBytesPerSecond how fast snapshots leave, all together; 0 = as fast as the receiver takes them
public record PeerSettings(
    int messageBytesMax,
    int waitingMax,
    long waitingBytesMax,
    Duration probeInterval,
    Deadlines deadlines,
    Duration redialMin,
    Duration redialMax,
    Duration warmUp,
    long snapshotBytesPerSecond) {
  /// Other members may have a higher request limit, or had one: a member must be able to receive every entry that they have committed.
  private static final int OTHERS_REQUEST_BYTES_MAX = 10 << 20;

  /// Suits requests of up to `requestBytesMax`: a link holds what the core lets be on its way to one member
  /// (64 MiB). Pauses between dials stay short, because a member that came back should not wait.
  public static PeerSettings of(
      int requestBytesMax, long snapshotBytesPerSecond, Deadlines deadlines) {
    int overhead = 512 << 10;
    return new PeerSettings(
        Math.clamp(requestBytesMax, OTHERS_REQUEST_BYTES_MAX, Integer.MAX_VALUE - overhead)
            + overhead,
        4096,
        72L << 20,
        Duration.ofMillis(500),
        deadlines,
        Duration.ofMillis(20),
        Duration.ofSeconds(1),
        Duration.ofSeconds(15),
        snapshotBytesPerSecond);
  }
}
