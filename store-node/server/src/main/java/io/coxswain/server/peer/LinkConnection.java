package io.coxswain.server.peer;

import io.coxswain.api.peer.Envelope;
import io.coxswain.api.peer.Probe;
import io.coxswain.api.peer.Route;
import io.coxswain.server.platform.TcpInfo;
import io.coxswain.server.timing.Deadlines;
import io.coxswain.server.world.Network.Purpose;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One TCP connection with one stream on it, from dial to end. Used on its link's event loop; what gRPC
/// calls is handed on to the link, which sorts out what comes late.
final class LinkConnection implements ClientResponseObserver<Envelope, Envelope> {

  /// Each round of linearizable reads is a heartbeat, and an echo for each would double their messages. Tuned heartbeats are at least twice as far apart.
  private static final long PROBE_SPACING_NANOS = 10_000_000;

  private final Link link;
  private final LinkContext context;
  private final Purpose purpose;
  private final URI address;
  private final Optional<InetAddress> pinnedTo;
  private final ManagedChannel channel;
  private final long dialledAtNanos;

  /// When the probes were sent that aren't answered yet, oldest first.
  private final ArrayDeque<Long> unanswered = new ArrayDeque<>();

  private @Nullable ClientCallStreamObserver<Envelope> stream;
  private long lastSentNanos;
  private long lastProbeNanos;
  private long lastHeardNanos;
  private boolean heard;
  private volatile @Nullable Channel socket;

  /// How long the last answer took.
  private long roundTripNanos;

  private TcpInfo inspected = TcpInfo.NONE;

  /// Whether the connection ends at the other member, and not at a proxy.
  private boolean direct;

  private final LossCounter losses;

  /// @param pinnedTo the IP address to connect to; empty: the host of the URL is resolved
  LinkConnection(
      Link link,
      LinkContext context,
      Purpose purpose,
      URI address,
      Optional<InetAddress> pinnedTo) {
    this.link = link;
    this.context = context;
    this.purpose = purpose;
    this.address = address;
    this.pinnedTo = pinnedTo;
    this.channel =
        context
            .dialer()
            .channel(address, () -> pinnedTo, context.group(purpose), made -> socket = made);
    this.dialledAtNanos = context.clock().nanoTime();
    this.losses = new LossCounter(dialledAtNanos);
    this.lastHeardNanos = dialledAtNanos;
    this.lastSentNanos = dialledAtNanos;
    this.lastProbeNanos = dialledAtNanos - PROBE_SPACING_NANOS;
  }

  URI address() {
    return address;
  }

  Optional<InetAddress> pinnedTo() {
    return pinnedTo;
  }

  void open(Route route) {
    var method =
        switch (purpose) {
          case CONTROL -> EnvelopeCodec.CONTROL;
          case APPEND -> EnvelopeCodec.APPEND;
        };
    ClientCalls.asyncBidiStreamingCall(channel.newCall(method, CallOptions.DEFAULT), this)
        .onNext(Envelope.newBuilder().setRoute(route).build());
  }

  boolean isReady() {
    return stream != null && stream.isReady();
  }

  /// Sends an envelope, with a probe in it if wanted; answers its length.
  ///
  /// @param settling whether this member is starting or catching up
  int send(Envelope.Builder envelope, boolean probe, boolean settling, long nowNanos) {
    if (probe) {
      envelope.setProbe(
          Probe.newBuilder()
              .setSentNanos(nowNanos)
              .setSettling(settling)
              .setAppliedIndex(context.handler().appliedIndex()));
      unanswered.add(nowNanos);
      lastProbeNanos = nowNanos;
    }
    lastSentNanos = nowNanos;
    Envelope complete = envelope.build();
    if (stream != null) {
      stream.onNext(complete);
    }
    return complete.getSerializedSize() + EnvelopeCodec.CHECKSUM_BYTES;
  }

  /// Notes an echo and answers the round trip.
  long answered(Probe echo, long nowNanos) {
    lastHeardNanos = nowNanos;
    losses.echoed(echo.getEchoNanos());
    while (!unanswered.isEmpty() && unanswered.element() - echo.getEchoNanos() <= 0) {
      unanswered.remove();
    }
    roundTripNanos =
        Math.max(0, nowNanos - echo.getEchoNanos() - Math.max(0, echo.getEchoHeldNanos()));
    return roundTripNanos;
  }

  /// Tells the meter what the kernel knows of this connection (TCP_INFO). Retransmissions into a path that is cut are no loss that a timing could cover.
  void inspect(LinkMeter meter, long nowNanos) {
    TcpInfo before = inspected;
    inspected = TcpInfo.of(socket).orElse(before);
    if (before.backsOff() || inspected.backsOff()) {
      losses.skip(inspected);
      return;
    }
    meter.retransmitted(nowNanos, losses.confirm(inspected, nowNanos));
    meter.inspected(nowNanos, inspected, direct);
  }

  /// Reports the kernel's round trip at once, before further acknowledgements smooth away the delay of a late echo.
  void inspectLateEcho(LinkMeter meter, long nowNanos) {
    TcpInfo.of(socket).ifPresent(info -> meter.inspected(nowNanos, info, direct));
  }

  /// Whether a message that leaves now is to measure the link.
  boolean carriesProbe(long nowNanos) {
    return purpose == Purpose.CONTROL
        ? nowNanos - lastProbeNanos >= PROBE_SPACING_NANOS
        : wantsProbe(nowNanos);
  }

  /// Whether a probe is due, because no message has carried one lately.
  boolean wantsProbe(long nowNanos) {
    boolean due = nowNanos - lastProbeNanos >= context.settings().probeInterval().toNanos() / 2;
    return due && (purpose == Purpose.CONTROL || unanswered.isEmpty());
  }

  /// The other side has said who it is.
  void greeted(Route route, long nowNanos) {
    Channel dialled = socket;
    direct =
        dialled != null
            && dialled.localAddress() instanceof InetSocketAddress own
            && own.getPort() == route.getCallerPort();
    heard = true;
    roundTripNanos = nowNanos - dialledAtNanos;
    lastHeardNanos = nowNanos;
  }

  /// This end's IP address, if a proxy hides it from the other side.
  Optional<InetAddress> hiddenAddress() {
    Channel dialled = socket;
    return !direct && dialled != null && dialled.localAddress() instanceof InetSocketAddress own
        ? Optional.of(own.getAddress())
        : Optional.empty();
  }

  /// For how long the other side owes something: its first word, an answer, or room for what waits. The time that its distance takes does not count.
  long silentNanos(long nowNanos, boolean nothingWaits) {
    if (!heard) {
      Channel dialled = socket;
      Duration allowed =
          dialled != null && dialled.isActive()
              ? Deadlines.FIRST_RESPONSE
              : context.settings().deadlines().connect();
      return nowNanos - dialledAtNanos - allowed.toNanos();
    }
    if (!unanswered.isEmpty()) {
      return nowNanos - Math.max(lastHeardNanos, unanswered.element()) - roundTripNanos;
    }
    return nothingWaits || isReady() ? 0 : nowNanos - Math.max(lastHeardNanos, lastSentNanos);
  }

  /// Ends the connection when the other side has taken what was sent.
  void finish() {
    if (stream != null) {
      stream.onCompleted();
    }
    channel.shutdown();
  }

  /// Ends the connection at once; what gRPC has not written yet is lost.
  void close() {
    if (stream != null) {
      stream.cancel("the peer connection was closed", null);
    }
    channel.shutdownNow();
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<Envelope> requests) {
    stream = requests;
    requests.setOnReadyHandler(() -> link.onReady(this));
  }

  @Override
  public void onNext(Envelope envelope) {
    if (!EnvelopeCodec.isDamaged(envelope)) {
      link.onEnvelope(this, envelope);
    } else {
      link.onDamage(this);
    }
  }

  @Override
  public void onError(Throwable failure) {
    link.onEnd(this, Status.fromThrowable(failure));
  }

  @Override
  public void onCompleted() {
    link.onEnd(this, Status.UNAVAILABLE.withDescription("the peer closed the stream"));
  }
}
