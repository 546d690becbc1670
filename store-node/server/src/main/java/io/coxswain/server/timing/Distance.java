package io.coxswain.server.timing;

import java.util.OptionalLong;

/// The round trip of a link without the delays of the hosts at its ends. Not thread-safe.
///
/// An echo waits for both processes, so even the shortest of a window can be long on a starved host. The kernel's minimum waits for
/// neither, but it lags five minutes behind a rise, and behind a proxy it covers only the first hop. So the echoes decide unless the path is
/// direct. On a direct path the kernel's minimum holds until the echoes and the kernel's smoothed round trip both show a rise.
public final class Distance {
  private static final int WINDOW_SECONDS = 10;
  private static final int SECONDS_MIN = 3;
  private static final long WINDOW_NANOS = WINDOW_SECONDS * 1_000_000_000L;

  /// Slow processes can feign a smaller rise. It affects no timeout, and shows when the kernel's minimum follows.
  private static final long RISE_NANOS_MIN = 10_000_000;

  /// Linux delays an acknowledgement by about 40 ms at most, so a slow process adds no more than this to the kernel's round trips.
  private static final long DELAYED_ACK_NANOS = 50_000_000;

  private final WindowedMinimum echoes = new WindowedMinimum(WINDOW_SECONDS);
  private WindowedMinimum smoothed = new WindowedMinimum(SECONDS_MIN);
  private OptionalLong kernelMinimum = OptionalLong.empty();
  private long kernelMinimumSinceNanos;
  private boolean kernelMinimumIsFresh;

  /// Records the round trip of an echo.
  public void echoed(long nowNanos, long nanos) {
    echoes.add(nowNanos, nanos);
  }

  /// Records the kernel's figures of a connection that ends at the other member.
  public void inspected(long nowNanos, long minimumNanos, long smoothedNanos) {
    if (!kernelMinimum.equals(OptionalLong.of(minimumNanos))) {
      kernelMinimum = OptionalLong.of(minimumNanos);
      kernelMinimumSinceNanos = nowNanos;
    }
    kernelMinimumIsFresh = nowNanos - kernelMinimumSinceNanos < WINDOW_NANOS;
    smoothed.add(nowNanos, smoothedNanos);
  }

  /// Drops the kernel's figures, because the connection does not provide them.
  public void opaque() {
    if (kernelMinimum.isPresent()) {
      kernelMinimum = OptionalLong.empty();
      smoothed = new WindowedMinimum(SECONDS_MIN);
    }
  }

  /// Whether the kernel's figures cover the whole path.
  public boolean isDirect() {
    return kernelMinimum.isPresent();
  }

  /// The distance as of the last echo, or empty if there were too few.
  public OptionalLong nanos() {
    if (echoes.seconds() < SECONDS_MIN) {
      return OptionalLong.empty();
    }
    long echo = echoes.smallest(0);
    if (kernelMinimum.isEmpty()) {
      return OptionalLong.of(echo);
    }
    long floor = Math.min(kernelMinimum.getAsLong(), echo);
    long ceiling = Math.min(echo, smoothed.smallest(0));
    if (isBehindHiddenProxy(echo, ceiling)) {
      return OptionalLong.of(echo);
    }
    long rise = ceiling - floor;
    // A longer path delays every echo alike, whereas waits for a CPU scatter.
    boolean steady = echoes.smallest(SECONDS_MIN - 1) - echo < echo / 4;
    boolean risen = rise > DELAYED_ACK_NANOS || (rise > RISE_NANOS_MIN && steady);
    return OptionalLong.of(risen && !kernelMinimumIsFresh ? ceiling : floor);
  }

  /// A proxy that preserves source ports passes for a direct path. It shows in echoes that are much longer than the kernel's round trips, and
  /// too uniform for a starved host.
  private boolean isBehindHiddenProxy(long echo, long kernel) {
    return echoes.seconds() == WINDOW_SECONDS
        && echo - kernel > 2 * DELAYED_ACK_NANOS
        && echoes.smallest(WINDOW_SECONDS / 2) - echo < echo / 20;
  }
}
