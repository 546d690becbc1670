package io.coxswain.server.peer;

import io.coxswain.server.platform.TcpInfo;
import io.coxswain.server.timing.Figures;
import io.coxswain.server.timing.PeakLog;
import io.coxswain.server.world.Clock;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/// Measures the network path to one member, across all links to it. Thread-safe.
public final class LinkMeter {
  private static final double MICROS_PER_MILLI = 1e3;

  /// A peer counts as heard for this long after a probe. It sends two probes a second.
  private static final long HEARD_NANOS = 3_000_000_000L;

  private final long peer;
  private final Clock clock;
  private final LinkObserver witness;
  private final Duration warmUp;
  private final RoundTrips roundTrips;
  private final Reception reception = new Reception();
  private final AtomicLong connections = new AtomicLong();
  private volatile OptionalLong upSinceNanos = OptionalLong.empty();
  private volatile long bootId;
  private volatile boolean settling;
  private volatile boolean peerSettling;
  private volatile OptionalLong heardNanos = OptionalLong.empty();
  private volatile long tcpRoundTripMicros;
  private volatile long tcpRtoMicros;
  private final PeakLog damaged = new PeakLog(Duration.ZERO, Duration.ofHours(1));

  /// @param warmUp see [PeerSettings]
  public LinkMeter(long peer, Clock clock, LinkObserver witness, Duration warmUp) {
    this.peer = peer;
    this.warmUp = warmUp;
    this.clock = clock;
    this.witness = witness;
    this.roundTrips = new RoundTrips(clock);
  }

  Reception reception() {
    return reception;
  }

  /// @param boot the boot ID of the process that responded
  public void up(long nowNanos, long boot) {
    if (boot != bootId) {
      roundTrips.coldUntil(nowNanos + warmUp.toNanos());
    }
    bootId = boot;
    reception.refusing(false);
    connections.incrementAndGet();
    upSinceNanos = OptionalLong.of(nowNanos);
  }

  public void down() {
    upSinceNanos = OptionalLong.empty();
    witness.disconnected(peer);
  }

  void sent(int bytes) {
    witness.sent(peer, bytes);
  }

  /// Counts messages dropped because the link was down, was full, or broke while they were queued.
  void sendFailed(int messages) {
    witness.dropped(peer, messages);
  }

  /// Records segments that TCP has retransmitted since the previous call.
  public void retransmitted(long nowNanos, long segments) {
    roundTrips.lost(nowNanos, segments);
  }

  /// Records the kernel's figures.
  ///
  /// @param direct whether the connection ends at the other member, and not at a proxy
  public void inspected(long nowNanos, TcpInfo kernel, boolean direct) {
    roundTrips.inspected(nowNanos, kernel, direct);
    tcpRoundTripMicros = kernel.roundTripMicros();
    tcpRtoMicros = kernel.rtoMicros();
  }

  /// Sets whether this member is starting or catching up.
  public void settling(boolean now) {
    settling = now;
  }

  boolean isSettling() {
    return settling;
  }

  /// Whether an echo exceeded the baseline round-trip time by enough to warrant reading TCP_INFO.
  public boolean isLate(long roundTripNanos) {
    return roundTrips.isLate(roundTripNanos);
  }

  /// Records a probe received on a connection that the peer opened.
  ///
  /// @param peerSettling whether the peer reports that it is starting or catching up
  void heard(long nowNanos, boolean peerSettling) {
    this.peerSettling = peerSettling;
    heardNanos = OptionalLong.of(nowNanos);
  }

  /// Records a message with a wrong checksum.
  void damaged(long nowNanos) {
    damaged.record(nowNanos, 1);
    witness.unreadable(peer);
  }

  /// @param peerSettling whether the other member says that it is starting or catching up
  public void answered(long nowNanos, long roundTripNanos, boolean peerSettling) {
    this.peerSettling = peerSettling;
    witness.roundTrip(peer, roundTripNanos);
    roundTrips.answered(nowNanos, roundTripNanos, settling || peerSettling);
  }

  public LinkFigures figures() {
    long now = clock.nanoTime();
    Figures tails = roundTrips.figures();
    return new LinkFigures(
        upSinceNanos,
        bootId,
        tails.samples(),
        roundTrips.meanNanos(),
        roundTrips.variationNanos(),
        tails.p50Nanos(),
        tails.p99Nanos(),
        tails.p999Nanos(),
        Math.max(0, connections.get() - 1),
        roundTrips
            .telemetry(now)
            .setMemberId(peer)
            .setConnected(upSinceNanos.isPresent())
            .setHeard(now - heardNanos.orElse(now - HEARD_NANOS) < HEARD_NANOS)
            .setPeerSettling(peerSettling)
            .setTcpRoundTripMillis(tcpRoundTripMicros / MICROS_PER_MILLI)
            .setTcpRtoMillis(tcpRtoMicros / MICROS_PER_MILLI)
            .setDamaged(damaged.summary(now))
            .build());
  }
}
