package io.coxswain.server.cluster.timing;

import java.util.OptionalLong;

/// Estimates a link's network round-trip time (RTT), excluding delays in the two hosts. Not
/// thread-safe.
///
/// There are two sources. An application-level echo passes through both processes, so even the
/// fastest one can be slow on a CPU-starved host. The kernel's minimum TCP RTT is independent of
/// the processes, but it lags an increase by five minutes, and behind a proxy it covers only the
/// first hop. Echoes are therefore used unless the path is direct. On a direct path the kernel's
/// minimum is used until both the echoes and the kernel's smoothed RTT show an increase.
public final class LinkRttEstimator {
  private static final int WINDOW_SECONDS = 10;
  private static final int SECONDS_MIN = 3;
  private static final long WINDOW_NANOS = WINDOW_SECONDS * 1_000_000_000L;

  /// RTT increases up to this size are ignored, because a slow process can cause them. A real
  /// increase this small affects no timeout, and is reported once the kernel's minimum RTT rises.
  private static final long RISE_NANOS_MIN = 10_000_000;

  /// The most that a slow process can add to the kernel's RTT. Linux delays a TCP acknowledgement
  /// by about 40 ms at most.
  private static final long DELAYED_ACK_NANOS = 50_000_000;

  private final WindowedMinimum echoes = new WindowedMinimum(WINDOW_SECONDS);
  private WindowedMinimum smoothed = new WindowedMinimum(SECONDS_MIN);
  private OptionalLong kernelMinimum = OptionalLong.empty();
  private long kernelMinimumSinceNanos;
  private boolean kernelMinimumIsFresh;

  /// Records the round trip of an echo.
  public void recordEcho(long nowNanos, long nanos) {
    echoes.add(nowNanos, nanos);
  }

  /// Records the kernel's RTT estimates for a direct connection to the other member.
  public void recordKernelRtt(long nowNanos, long minimumNanos, long smoothedNanos) {
    if (!kernelMinimum.equals(OptionalLong.of(minimumNanos))) {
      kernelMinimum = OptionalLong.of(minimumNanos);
      kernelMinimumSinceNanos = nowNanos;
    }
    kernelMinimumIsFresh = nowNanos - kernelMinimumSinceNanos < WINDOW_NANOS;
    smoothed.add(nowNanos, smoothedNanos);
  }

  /// Discards the kernel's RTT estimates when the connection does not provide them.
  public void clearKernelRtt() {
    if (kernelMinimum.isPresent()) {
      kernelMinimum = OptionalLong.empty();
      smoothed = new WindowedMinimum(SECONDS_MIN);
    }
  }

  /// Whether the connection has no known proxy, so that the kernel's RTT covers the whole path.
  public boolean isDirect() {
    return kernelMinimum.isPresent();
  }

  /// The estimated RTT as of the last echo, or empty if there were too few echoes.
  public OptionalLong roundTripNanos() {
    if (echoes.sampledSeconds() < SECONDS_MIN) {
      return OptionalLong.empty();
    }
    long echo = echoes.nthSmallest(0);
    if (kernelMinimum.isEmpty()) {
      return OptionalLong.of(echo);
    }
    long floor = Math.min(kernelMinimum.getAsLong(), echo);
    long ceiling = Math.min(echo, smoothed.nthSmallest(0));
    if (isBehindHiddenProxy(echo, ceiling)) {
      return OptionalLong.of(echo);
    }
    long rise = ceiling - floor;
    // Similar echo times indicate a longer network path, because delays from CPU waits would vary.
    boolean steady = echoes.nthSmallest(SECONDS_MIN - 1) - echo < echo / 4;
    boolean risen = rise > DELAYED_ACK_NANOS || (rise > RISE_NANOS_MIN && steady);
    return OptionalLong.of(risen && !kernelMinimumIsFresh ? ceiling : floor);
  }

  /// Detects a proxy that preserves source ports and so looks like a direct path. Its echoes are
  /// much slower than the kernel's RTT, and too uniform for a CPU-starved host.
  private boolean isBehindHiddenProxy(long echoRttNanos, long kernelRttNanos) {
    return echoes.sampledSeconds() == WINDOW_SECONDS
        && echoRttNanos - kernelRttNanos > 2 * DELAYED_ACK_NANOS
        && echoes.nthSmallest(WINDOW_SECONDS / 2) - echoRttNanos < echoRttNanos / 20;
  }
}
