package io.coxswain.server.cluster.peer;

import com.google.protobuf.ByteString;
import io.coxswain.api.peer.Envelope;
import io.coxswain.api.peer.Route;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Message;
import io.coxswain.server.base.world.Network.Purpose;
import io.coxswain.server.cluster.peer.codec.Checksums;
import io.coxswain.server.cluster.peer.codec.MessageEncoder;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// An outgoing connection to one member for one [Purpose]. It reconnects whenever it breaks.
///
/// Any thread may call [#send(Message)]. Everything else runs on the link's event loop, so there
/// are no locks. A link is *up* from the peer's handshake response until the first failure. While
/// it is down, messages are dropped, because Raft retries the ones that matter.
///
/// The first redial is immediate. It tells the [ExitDetector] whether the peer's process has
/// exited, after one round trip instead of a timeout. Later redials back off. While the link is
/// down, [DialBack] also tries the address from which the peer has connected. Every dial uses gRPC.
/// While the link is up, [FrameUpgrade] may replace the connection.
final class Link {

  private final long peer;
  private final Purpose purpose;
  private final LinkContext context;
  private final EventLoop loop;
  private final LinkListener listener;
  private final SendQueue queue;
  private final RedialDelay backoff;
  private final LinkMeter meter;
  private final AtomicBoolean drainScheduled = new AtomicBoolean();
  private final DialBack dialBack;
  private final FrameUpgrade upgrade;
  private final ExitDetector exit;
  private volatile boolean up;
  private volatile Optional<InetAddress> pinnedTo = Optional.empty();

  // The following fields are confined to the event loop.
  private List<URI> addresses = List.of();
  private int nextAddressIndex;
  private @Nullable LinkConnection connection;

  /// The connection being dialed after an address change. `connection` is used until it is up.
  private @Nullable LinkConnection successor;

  private boolean closed;
  private boolean wasUp;
  private @Nullable Future<?> ticks;

  /// Observes the state of a link. Called on the link's event loop.
  interface LinkListener {
    void onUp();

    void onDown();

    /// The peer process that this link was connected to has exited.
    void onPeerExited();

    /// Called when the peer reports that this member was removed from the cluster.
    void onRemoved();
  }

  Link(long peer, Purpose purpose, LinkContext context, LinkMeter meter, LinkListener listener) {
    this.peer = peer;
    this.purpose = purpose;
    this.context = context;
    this.loop = context.eventLoopsFor(purpose).next();
    this.listener = listener;
    this.meter = meter;
    this.queue =
        new SendQueue(context.settings().waitingMax(), context.settings().waitingBytesMax());
    this.backoff =
        new RedialDelay(
            context.settings().redialMin(), context.settings().redialMax(), context.randomness());
    this.dialBack = new DialBack(loop, this::callerAddress, this::dialCallerAddress);
    this.upgrade = new FrameUpgrade(peer, context);
    this.exit = new ExitDetector(loop, listener::onPeerExited);
  }

  /// The link's IP address, if [DialBack] found it. It replaces the host of the member's first URL.
  Optional<InetAddress> pinnedAddress() {
    return pinnedTo;
  }

  /// Starts a dial-back if the link is down, because the peer has connected and so is running.
  void onPeerConnected() {
    loop.execute(() -> {
      if (!up && !closed && !addresses.isEmpty()) {
        dialBack.start();
      }
    });
  }

  private Optional<InetAddress> callerAddress() {
    return context
        .callers()
        .addressOf(peer)
        .filter(_ -> Dialer.needsDnsLookup(addresses.getFirst()));
  }

  private LinkConnection dialCallerAddress(InetAddress caller) {
    LinkConnection next =
        new LinkConnection(this, context, purpose, addresses.getFirst(), Optional.of(caller));
    next.open(context.addresses().handshakeRoute(peer));
    return next;
  }

  /// Switches to the dial-back connection, which responded before the dial by name.
  private void switchToDialBack(LinkConnection next, Route route) {
    if (!isExpectedPeer(route)) {
      dialBack.closeConnection();
      return;
    }
    dialBack.detachConnection();
    LinkConnection byName = connection;
    connection = next;
    if (byName != null) {
      byName.close();
    }
    completeHandshake(next, route, context.clock().nanoTime());
  }

  /// Sets the addresses to dial in rotation. A working connection is used until its replacement is
  /// up.
  void connect(List<URI> urls) {
    loop.execute(() -> {
      boolean first = addresses.isEmpty();
      boolean keep = addresses.equals(urls);
      addresses = List.copyOf(urls);
      nextAddressIndex = 0;
      if (first) {
        scheduleTick();
        dial();
      } else if (!keep && up) {
        dialNewAddress();
      } else if (!keep) {
        dialBack.closeConnection();
        onBroken(connection, Status.CANCELLED.withDescription("its addresses have changed"));
      }
    });
  }

  /// Queues a message. Drops it and returns false if the link is down or its queue is full.
  boolean send(Message message) {
    if (!up || !queue.offer(message)) {
      meter.recordDropped(1);
      return false;
    }
    if (drainScheduled.compareAndSet(false, true)) {
      loop.execute(this::drainSendQueue);
    }
    return true;
  }

  /// Sends an envelope without a Raft message, unless the link is down or congested.
  void sendEnvelope(Envelope.Builder envelope) {
    loop.execute(() -> {
      LinkConnection current = connection;
      if (up && current != null && current.isReady()) {
        send(current, envelope, purpose == Purpose.CONTROL);
        current.flush();
      }
    });
  }

  /// Closes the link after flushing queued messages, because a removed member learns from the
  /// leader's last append that its removal has committed.
  void close() {
    loop.execute(() -> {
      closed = true;
      dialBack.stop();
      exit.cancelDeadline();
      if (ticks != null) {
        ticks.cancel(false);
      }
      drainSendQueue();
      LinkConnection last = connection;
      connection = null;
      if (last != null && up) {
        closeGracefully(last);
      } else if (last != null) {
        last.close();
      }
      markDown();
      // The link is closed, so this call only closes a pending replacement connection.
      dialNewAddress();
    });
  }

  private void dial() {
    if (closed || connection != null) {
      return;
    }
    URI address = addresses.get(nextAddressIndex++ % addresses.size());
    LinkConnection next = new LinkConnection(this, context, purpose, address, Optional.empty());
    connection = next;
    dialBack.start();
    next.open(context.addresses().handshakeRoute(peer));
  }

  /// Dials a new address while the old connection stays in use, so that no queued message is lost.
  private void dialNewAddress() {
    upgrade.cancelAttempt();
    LinkConnection before = successor;
    if (before != null) {
      before.close();
    }
    successor = null;
    if (closed || !up) {
      return;
    }
    LinkConnection next =
        new LinkConnection(
            this,
            context,
            purpose,
            addresses.get(nextAddressIndex++ % addresses.size()),
            Optional.empty());
    successor = next;
    next.open(context.addresses().handshakeRoute(peer));
  }

  /// Switches to the connection to the peer's new address after its handshake. If a different
  /// process responded, the old connection is treated as broken.
  private void switchToNewAddress(LinkConnection next, Route route) {
    LinkConnection before = connection;
    long now = context.clock().nanoTime();
    if (before == null || !exit.isSameProcess(route.getBootId()) || route.getFromId() != peer) {
      onBroken(
          before, Status.UNAVAILABLE.withDescription("another process responds at its address"));
      completeHandshake(next, route, now);
      return;
    }
    successor = null;
    replaceConnection(before, next, route);
  }

  private void upgradeToFrames(LinkConnection next, Route route) {
    if (connection != null && isExpectedPeer(route) && exit.isSameProcess(route.getBootId())) {
      upgrade.onSuccess();
      replaceConnection(connection, next, route);
    } else {
      upgrade.onFailure(
          Status.UNAVAILABLE.withDescription("another process responds at its address"));
    }
  }

  private void replaceConnection(LinkConnection before, LinkConnection next, Route route) {
    connection = next;
    next.onHandshake(route, context.clock().nanoTime());
    pinnedTo = next.pinnedAddress();
    closeGracefully(before);
    drainSendQueue();
  }

  /// Closes a connection gracefully, or by force after the linger timeout.
  private void closeGracefully(LinkConnection last) {
    last.closeGracefully();
    long linger = context.settings().deadlines().lingerTimeout(peer).toNanos();
    var _ = loop.schedule(last::close, linger, TimeUnit.NANOSECONDS);
  }

  private void drainSendQueue() {
    drainScheduled.set(false);
    LinkConnection current = connection;
    if (current == null || !up) {
      return;
    }
    while (current.isReady()) {
      Message message = queue.poll();
      if (message == null) {
        break;
      }
      send(
          current,
          MessageEncoder.encode(message),
          current.shouldAttachProbe(context.clock().nanoTime()));
    }
    current.flush();
  }

  private void send(LinkConnection over, Envelope.Builder envelope, boolean probe) {
    long now = context.clock().nanoTime();
    meter.recordSent(over.send(envelope, probe, meter.isStartingOrCatchingUp(), now));
  }

  private void scheduleTick() {
    long interval = context.settings().probeInterval().toNanos();
    ticks = loop.scheduleAtFixedRate(this::tick, interval, interval, TimeUnit.NANOSECONDS);
  }

  /// Probes an idle connection, and closes one that does not respond.
  private void tick() {
    long now = context.clock().nanoTime();
    dialBack.closeIfSilent(now, context.settings().deadlines().redialTimeout());
    LinkConnection current = connection;
    if (closed || current == null) {
      return;
    }
    if (up && purpose == Purpose.CONTROL) {
      current.reportTcpInfo(meter, now);
    }
    if (current.responseOverdueNanos(now, queue.isEmpty())
        > context.settings().deadlines().redialTimeout().toNanos()) {
      onBroken(current, Status.UNAVAILABLE.withDescription("it does not respond"));
    } else if (up && current.isProbeDue(now) && current.isReady()) {
      send(current, Envelope.newBuilder(), true);
      current.flush();
    }
    if (up && successor == null) {
      upgrade.tick(current, now);
    }
  }

  /// Resumes sending when the stream becomes writable.
  void onReady(LinkConnection from) {
    runOnLoop(() -> {
      if (from == connection) {
        drainSendQueue();
      }
    });
  }

  void onEnvelope(LinkConnection from, Envelope envelope) {
    runOnLoop(() -> {
      if (from == successor && envelope.hasRoute()) {
        switchToNewAddress(from, envelope.getRoute());
      } else if (dialBack.ownsConnection(from)) {
        switchToDialBack(from, envelope.getRoute());
      } else if (upgrade.ownsConnection(from)) {
        upgradeToFrames(from, envelope.getRoute());
      } else if (from == connection) {
        handleResponse(from, envelope);
      }
    });
  }

  private void handleResponse(LinkConnection from, Envelope envelope) {
    long now = context.clock().nanoTime();
    if (envelope.hasRoute() && !up) {
      completeHandshake(from, envelope.getRoute(), now);
    }
    if (envelope.hasProbe()) {
      long roundTrip = from.onProbeEcho(envelope.getProbe(), now);
      if (purpose == Purpose.CONTROL) {
        if (meter.isEchoLate(roundTrip)) {
          from.reportTcpInfoAfterLateEcho(meter, now);
        }
        meter.recordEcho(now, roundTrip, envelope.getProbe().getSettling());
        meter.recordPeerClock(envelope.getProbe());
      }
    }
  }

  void onChecksumFailure(LinkConnection from) {
    meter.recordChecksumFailure(context.clock().nanoTime());
    onEnd(from, Checksums.DAMAGED);
  }

  void onEnd(LinkConnection from, Status status) {
    runOnLoop(() -> {
      if (from == successor) {
        logFailure(from.address(), status);
        var _ = loop.schedule(this::dialNewAddress, backoff.nextDelayNanos(), TimeUnit.NANOSECONDS);
      } else if (dialBack.ownsConnection(from)) {
        dialBack.closeConnection();
      } else if (upgrade.ownsConnection(from)) {
        upgrade.onFailure(status);
      } else {
        if (up && from == connection) {
          from.roundTripIfProxied().ifPresent(exit::onClosedByProxy);
        }
        onBroken(from, status);
      }
    });
  }

  private boolean isExpectedPeer(Route route) {
    return route.getFromId() == peer && route.getClusterId() == context.self().clusterId();
  }

  private void completeHandshake(LinkConnection from, Route route, long now) {
    if (!isExpectedPeer(route)) {
      onBroken(
          from,
          Refusal.of(
              "member %s of cluster %s responds at its address"
                  .formatted(
                      MemberId.format(route.getFromId()), Long.toHexString(route.getClusterId()))));
      return;
    }
    Optional<Status> conflict = context.self().checkFeatureLevels(route);
    if (conflict.isPresent()) {
      onBroken(from, conflict.get());
      return;
    }
    context.handler().onOwnProgressReported(peer, route.getCallerProgress());
    exit.onHandshake(route.getBootId());
    from.onHandshake(route, now);
    dialBack.stop();
    pinnedTo = from.pinnedAddress();
    backoff.reset();
    queue.clear();
    wasUp = true;
    up = true;
    if (purpose == Purpose.CONTROL) {
      meter.markUp(now, route.getBootId());
      from.localAddressIfProxied()
          .map(own -> Envelope.newBuilder().setCallerAddress(ByteString.copyFrom(own.getAddress())))
          .ifPresent(address -> send(from, address, false));
    }
    Map<String, Object> fields = new HashMap<>(Map.of("stream", purpose));
    from.pinnedAddress().ifPresent(caller -> fields.put("address", caller.getHostAddress()));
    context.log().info("connected to a member", peer, fields);
    listener.onUp();
  }

  private void onBroken(@Nullable LinkConnection failed, Status status) {
    if (failed == null || connection != failed) {
      return;
    }
    connection = successor;
    successor = null;
    failed.close();

    boolean first = wasUp;
    wasUp = false;
    markDown();
    boolean refused = Dialer.isConnectionRefused(status.asException());
    meter.activityRecorder().setConnectionRefused(refused);
    if (!first) {
      exit.onDialFailed(refused);
    }
    if (Refusal.isRemoved(status)) {
      listener.onRemoved();
    }
    logFailure(failed.address(), status);
    if (!closed) {
      long pause = first ? 0 : backoff.nextDelayNanos();
      var _ = loop.schedule(this::dial, pause, TimeUnit.NANOSECONDS);
    }
  }

  private void markDown() {
    upgrade.cancelAttempt();
    if (up) {
      up = false;
      pinnedTo = Optional.empty();
      int lost = queue.clear();
      if (lost > 0) {
        meter.recordDropped(lost);
      }
      if (purpose == Purpose.CONTROL) {
        meter.markDown();
      }
      listener.onDown();
    }
  }

  private void logFailure(URI address, Status status) {
    Map<String, Object> fields = new HashMap<>();
    fields.put("address", address);
    fields.put("stream", purpose);
    fields.put("reason", String.valueOf(status.getDescription()));
    if (Refusal.isRefusal(status)) {
      fields.put("remedy", "check --initial-cluster and the peer URLs of the members");
      context.log().warn("cannot communicate with a member", peer, fields);
    } else {
      context.log().info("no connection to a member", peer, fields);
    }
  }

  private void runOnLoop(Runnable task) {
    if (loop.inEventLoop()) {
      task.run();
    } else {
      loop.execute(task);
    }
  }
}
