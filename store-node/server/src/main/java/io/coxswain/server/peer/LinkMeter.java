package io.coxswain.server.peer;

import io.coxswain.server.platform.TcpInfo;
import io.coxswain.server.timing.Figures;
import io.coxswain.server.timing.PeakLog;
import io.coxswain.server.world.Clock;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/// Measures the way to one member, over all its links. Thread-safe.
public final class LinkMeter {
  private static final double MICROS_PER_MILLI = 1e3;

  /// Probes come twice a second.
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

  /// @param boot which process answers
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

  /// Messages that found the link down or full, or were waiting when it broke.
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

  /// Whether an echo took so much longer than the distance that the kernel should be asked about it.
  public boolean isLate(long roundTripNanos) {
    return roundTrips.isLate(roundTripNanos);
  }

  /// A probe has come on a connection that the other member has dialled.
  ///
  /// @param peerSettling whether the other member says that it is starting or catching up
  void heard(long nowNanos, boolean peerSettling) {
    this.peerSettling = peerSettling;
    heardNanos = OptionalLong.of(nowNanos);
  }

  /// A message has come with a wrong checksum.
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
