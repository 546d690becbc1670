package io.coxswain.server.peer;

import io.grpc.Status;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tries to replace a link's gRPC stream with plain frames. The stream serves until the new connection is accepted, and stays if it is not.
/// Confined to the link's event loop.
final class FrameUpgrade {
  /// The pause between attempts doubles up to this many ticks.
  private static final int PAUSE_TICKS_MAX = 1024;

  private final long peer;
  private final LinkContext context;
  private @Nullable LinkConnection attempt;
  private int pauseTicks = 1;
  private int ticksToWait;

  FrameUpgrade(long peer, LinkContext context) {
    this.peer = peer;
    this.context = context;
  }

  /// Called once in every probe interval while the link is up.
  void tick(LinkConnection current, long nowNanos) {
    if (attempt != null) {
      if (attempt.silentNanos(nowNanos, true)
          > context.settings().deadlines().silence().toNanos()) {
        failed(Status.UNAVAILABLE.withDescription("it does not respond"));
      }
    } else if (ticksToWait > 0) {
      ticksToWait--;
    } else {
      current
          .withFrames()
          .ifPresent(next -> {
            attempt = next;
            next.open(context.addresses().introduce(peer));
          });
    }
  }

  boolean owns(LinkConnection connection) {
    return connection == attempt;
  }

  /// The link has taken over the connection.
  void succeeded() {
    attempt = null;
    pauseTicks = 1;
  }

  void failed(Status why) {
    abandon();
    pauseTicks = Math.min(2 * pauseTicks, PAUSE_TICKS_MAX);
    ticksToWait = pauseTicks;
    context
        .log()
        .info(
            "could not switch a peer connection to plain frames; it stays on gRPC",
            peer,
            Map.of("reason", String.valueOf(why.getDescription())));
  }

  void abandon() {
    LinkConnection abandoned = attempt;
    attempt = null;
    if (abandoned != null) {
      abandoned.close();
    }
  }
}
