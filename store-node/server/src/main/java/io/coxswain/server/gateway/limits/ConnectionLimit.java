package io.coxswain.server.gateway.limits;

import com.sun.management.UnixOperatingSystemMXBean;
import io.coxswain.server.memory.Holder;
import io.coxswain.server.memory.Ledger;
import io.coxswain.server.memory.Share;
import io.coxswain.server.pacing.Pacing;
import io.coxswain.server.world.Clock;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Bounds the connections of clients over all ports, to as many as fit into the memory that keys leave. At the limit a new connection
/// replaces one of the largest holder ([OpenConnections]) or is closed. Calls take a part of the same memory ([StreamBudget]).
/// When keys need the memory later, some connections are closed for them; their clients come back or go to another member. Thread-safe.
///
/// Beyond the limit a few guests may still ask something over HTTP/1.1, one question each: else a kubelet, whose probes come over the
/// same port, would restart a member for having many clients. The operator and people come the same way. gRPC can't: its clients say what
/// they want only after the server has greeted them, and whoever was greeted and is then sent away comes back at once, again and again.
public final class ConnectionLimit {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

  /// An idle connection with a watch takes 9.4 KB of heap (and 3 KB in the kernel).
  static final long BYTES_EACH = 10 * 1024;

  /// This part of the heap they have even when keys fill their share.
  private static final int HEAP_DIVISOR = 32;

  /// What the kernel keeps for a client that reads slowly, beyond what is on its way: it counts as memory of the member, and is
  /// megabytes for each without a bound.
  private static final long UNSENT_BYTES_MAX = 128 * 1024;

  /// A client that takes nothing for so long while something waits for it is closed, with all that it holds.
  private static final int STUCK_MILLIS_MAX = 30_000;

  private static final int GUESTS_MAX = 32;
  private static final long GUEST_SECONDS_MAX = 5;

  private static final long LOOK_SECONDS = 1;

  private final Ledger memory;

  /// Half of what the process may have; the others are for the data and the members.
  private final long fileDescriptors;

  private final Users users;
  private final Pacing pacing;
  private final StreamBudget calls;
  private final AtomicLong accepted = new AtomicLong();
  private final OpenConnections<Channel> open = new OpenConnections<>();
  private final Set<Channel> guests = ConcurrentHashMap.newKeySet();

  /// Whether the log says already that clients are refused.
  private final AtomicBoolean refusing = new AtomicBoolean();

  ConnectionLimit(Ledger memory, Clock clock, Users users, Pacing pacing) {
    this.pacing = pacing;
    this.users = users;
    this.calls = new StreamBudget(this::bytesMax, clock);
    this.memory = memory;
    this.fileDescriptors =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount() / 2
            : Integer.MAX_VALUE;
  }

  /// Listening channels whose connections are counted here.
  ///
  /// @param guests whether HTTP/1.1 is spoken there
  public ChannelFactory<ServerChannel> guarding(
      Class<? extends ServerChannel> kind, boolean guests) {
    ChannelFactory<? extends ServerChannel> plain = new ReflectiveChannelFactory<>(kind);
    return () -> {
      ServerChannel listening = plain.newChannel();
      listening.pipeline().addLast(new Door(guests));
      return listening;
    };
  }

  /// Clients that are connected now.
  public int open() {
    return open.size();
  }

  /// How many may be, as things stand.
  public long max() {
    return Math.max(1, Math.min(fileDescriptors, byMemory()));
  }

  private long byMemory() {
    return (bytesMax() - calls.used()) / BYTES_EACH;
  }

  private long bytesMax() {
    long leftByKeys = memory.bytesMax(Share.KEY_INDEX) - memory.taken(Share.KEY_INDEX);
    return Math.max(leftByKeys, memory.plan().heapBytes() / HEAP_DIVISOR);
  }

  public StreamBudget calls() {
    return calls;
  }

  void tick() {
    open.tick();
    calls.tick();
  }

  /// Without users, connections are shared by client host.
  private Holder initialHolder(Channel connection) {
    if (users.isAuthEnabled()) {
      return Holder.ANONYMOUS;
    }
    return Holder.host(
        connection.remoteAddress() instanceof InetSocketAddress remote
            ? remote.getHostString()
            : "");
  }

  private boolean makeRoomFor(Holder newcomer) {
    Optional<Channel> evicted = open.evictFor(newcomer);
    evicted.ifPresent(connection -> {
      warn(connection);
      breakOff(connection);
    });
    return evicted.isPresent();
  }

  /// Whether a connection has to end with its first answer.
  public boolean isGuest(Channel connection) {
    return guests.contains(connection);
  }

  /// Whether it is no guest; if it is one, it is to be closed without a word: then gRPC's clients wait longer before each new try.
  public boolean mayStay(Channel connection) {
    if (isGuest(connection)) {
      warn(connection);
      return false;
    }
    return true;
  }

  /// The open connections, without guests.
  public List<Channel> all() {
    return open.all();
  }

  /// Breaks every connection; done when they are closed.
  public Future<Void> breakAll() {
    ChannelGroup all = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    all.addAll(open.all());
    all.addAll(guests);
    all.forEach(ConnectionLimit::breakOff);
    return all.newCloseFuture();
  }

  /// Ends a connection as a broken network would, and clients dial again. A plain close has gRPC wait for as long as the client keeps a
  /// stream open, and a stream that the server cancels is over for good: so Go's client understands it, watches included.
  private static void breakOff(Channel connection) {
    if (connection.isRegistered()) {
      connection.eventLoop().execute(() -> connection.unsafe().close(connection.voidPromise()));
    } else {
      // Just accepted: the initializer runs once the connection has an event loop.
      connection
          .pipeline()
          .addFirst(
              new ChannelInitializer<>() {
                @Override
                protected void initChannel(Channel registered) {
                  breakOff(registered);
                }
              });
    }
  }

  private void left(Channel connection) {
    guests.remove(connection);
    open.remove(connection);
    if (open.size() < max() / 10 * 9) {
      refusing.set(false);
    }
  }

  /// Once, until a tenth is free again: a crowd that comes and goes must not fill the log.
  private void warn(Channel refused) {
    if (refusing.compareAndSet(false, true)) {
      LOG.atWarn()
          .addKeyValue("address", refused.remoteAddress())
          .addKeyValue(
              "reason",
              "%d client connections are open, and this member has no %s for more"
                  .formatted(
                      open.size(),
                      byMemory() < fileDescriptors ? "memory" : "file descriptors (ulimit -n)"))
          .addKeyValue("remedy", "raise that limit, or make clients share connections")
          .log("rejected a client connection");
    }
  }

  private void closeSurplus() {
    long surplus = open.size() - Math.max(1, bytesMax() / BYTES_EACH);
    if (surplus > 0) {
      LOG.atWarn()
          .addKeyValue("connections", surplus)
          .log("closing client connections because the key index needs their memory");
      for (long i = 0; i < surplus; i++) {
        open.evict().ifPresent(ConnectionLimit::breakOff);
      }
    }
  }

  /// Stands before everything else that a new connection meets.
  private final class Door extends ChannelInboundHandlerAdapter {
    private final int guestsMax;

    Door(boolean guests) {
      guestsMax = guests ? GUESTS_MAX : 0;
    }

    /// Counts a connection until it is closed, or closes it.
    @Override
    public void channelRead(ChannelHandlerContext listening, Object message) {
      Channel connection = (Channel) message;
      Holder holder = initialHolder(connection);
      if (open.size() < max() || makeRoomFor(holder)) {
        open.add(connection, holder);
      } else if (guests.size() < guestsMax) {
        guests.add(connection);
        Runnable close =
            () -> {
              var _ = connection.close();
            };
        var _ = listening.executor().schedule(close, GUEST_SECONDS_MAX, TimeUnit.SECONDS);
      } else {
        warn(connection);
        connection.unsafe().closeForcibly(); // it has no event loop yet
        return;
      }
      ClientConnection.attach(
          connection,
          accepted.incrementAndGet(),
          users,
          pacing,
          user -> open.reassign(connection, user));
      var _ = connection.closeFuture().addListener(_ -> left(connection));
      if (Epoll.isAvailable()) {
        connection.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, UNSENT_BYTES_MAX);
        connection.config().setOption(EpollChannelOption.TCP_USER_TIMEOUT, STUCK_MILLIS_MAX);
      }
      listening.fireChannelRead(connection);
    }

    /// Looks from now on whether keys need the memory of connections.
    @Override
    public void channelActive(ChannelHandlerContext listening) {
      Future<?> looking =
          listening
              .executor()
              .scheduleWithFixedDelay(
                  ConnectionLimit.this::closeSurplus, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
      var _ = listening.channel().closeFuture().addListener(_ -> looking.cancel(false));
      listening.fireChannelActive();
    }
  }
}
