package io.coxswain.server.frontend.gateway.limits;

import com.sun.management.UnixOperatingSystemMXBean;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.limits.pacing.Pacing;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Limits the client connections on all ports to the memory that the key index leaves free. Open
/// calls share that memory ([StreamBudget]). At the limit, a new connection either evicts a
/// connection of the holder that has the most ([OpenConnections]), or is closed. When the key index
/// grows, surplus connections are closed, and their clients reconnect or move to another member.
/// Thread-safe.
///
/// Beyond the limit, a few overflow connections may each make one HTTP/1.1 request. Otherwise the
/// kubelet's probes, which use the same port, would fail and restart a member only because it has
/// many clients. The operator and administrators use overflow connections too. gRPC clients cannot:
/// they send a request only after the server's HTTP/2 preface, and if they are disconnected after
/// the preface they reconnect without backoff.
public final class ConnectionLimit {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

  /// The memory charged for each connection. An idle connection with a watch takes 9.4 KB of heap
  /// (and 3 KB in the kernel).
  static final long BYTES_EACH = 10 * 1024;

  /// Connections may use this fraction of the heap even when the key index is full.
  private static final int HEAP_DIVISOR = 32;

  /// Limits the unsent data that the kernel buffers for a slow client. That data counts toward the
  /// member's memory limit, and would otherwise reach megabytes per connection.
  private static final long UNSENT_BYTES_MAX = 128 * 1024;

  /// A connection is closed, which frees its memory, if its client accepts no pending data for this
  /// long.
  private static final int STUCK_MILLIS_MAX = 30_000;

  /// The most connections accepted in one iteration of the event loop. By default Netty's epoll
  /// transport accepts only one, so clients that connect together to a busy member wait for seconds.
  static final int ACCEPTS_PER_ITERATION = 64;

  private static final int OVERFLOW_MAX = 32;
  private static final long OVERFLOW_SECONDS_MAX = 5;

  private static final long CHECK_INTERVAL_SECONDS = 1;

  private final Ledger memory;

  /// The file descriptors available to client connections: half of the process's limit. The rest is
  /// for data files and peer connections.
  private final long fileDescriptors;

  private final Users users;
  private final Pacing pacing;
  private final StreamBudget calls;
  private final AtomicLong accepted = new AtomicLong();
  private final OpenConnections<Channel> open = new OpenConnections<>();
  private final Set<Channel> overflow = ConcurrentHashMap.newKeySet();

  private final HostCounts hostCounts = new HostCounts();
  private volatile Set<String> refusedHosts = Set.of();

  /// Whether the warning about rejected connections has been logged.
  private final AtomicBoolean warned = new AtomicBoolean();

  ConnectionLimit(Ledger memory, Clock clock, Users users, Pacing pacing) {
    this.pacing = pacing;
    this.users = users;
    this.calls = new StreamBudget(this::clientMemoryBytesMax, clock);
    this.memory = memory;
    this.fileDescriptors =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount() / 2
            : Integer.MAX_VALUE;
  }

  /// Returns a factory for listening channels whose connections count against this limit.
  ///
  /// @param allowOverflow whether to accept overflow connections, which requires a port that serves
  ///     HTTP/1.1
  public ChannelFactory<ServerChannel> channelFactory(
      Class<? extends ServerChannel> kind, boolean allowOverflow) {
    ChannelFactory<? extends ServerChannel> plain = new ReflectiveChannelFactory<>(kind);
    return () -> {
      ServerChannel listening = plain.newChannel();
      listening
          .config()
          .setRecvByteBufAllocator(
              new ServerChannelRecvByteBufAllocator()
                  .respectMaybeMoreData(false)
                  .maxMessagesPerRead(ACCEPTS_PER_ITERATION));
      listening.pipeline().addLast(new AdmissionHandler(allowOverflow));
      return listening;
    };
  }

  /// Returns the number of open connections, excluding overflow connections.
  public int openCount() {
    return open.size();
  }

  /// Returns the current connection limit, which varies with the free memory.
  public long maxConnections() {
    return Math.max(1, Math.min(fileDescriptors, maxConnectionsByMemory()));
  }

  private long maxConnectionsByMemory() {
    return (clientMemoryBytesMax() - calls.usedBytes()) / BYTES_EACH;
  }

  private long clientMemoryBytesMax() {
    long leftByKeys = memory.bytesMax(Share.KEY_INDEX) - memory.used(Share.KEY_INDEX);
    return Math.max(leftByKeys, memory.plan().heapBytes() / HEAP_DIVISOR);
  }

  public StreamBudget streamBudget() {
    return calls;
  }

  void tick() {
    open.tick();
    calls.tick();
  }

  /// Returns the holder that a new connection is charged to: anonymous if authentication is
  /// enabled, and otherwise the client's host.
  private Holder initialHolder(Channel connection) {
    if (users.isAuthEnabled()) {
      return Holder.ANONYMOUS;
    }
    return Holder.host(
        connection.remoteAddress() instanceof InetSocketAddress remote
            ? remote.getHostString()
            : "");
  }

  private boolean tryEvictFor(Holder newcomer) {
    Optional<Channel> evicted = open.evictFor(newcomer);
    evicted.ifPresent(connection -> {
      logRejectionOnce(connection);
      abort(connection);
    });
    return evicted.isPresent();
  }

  /// Whether the connection was accepted beyond the limit, and so must close after its first
  /// response.
  public boolean isAcceptedOverLimit(Channel connection) {
    return overflow.contains(connection);
  }

  /// Whether the connection may use HTTP/2. For a connection that was accepted beyond the limit,
  /// logs a warning and returns false. It also returns false for a refused host. The caller must
  /// then close it without sending anything, so that gRPC clients back off.
  public boolean tryAdmitHttp2(Channel connection) {
    if (isAcceptedOverLimit(connection)) {
      logRejectionOnce(connection);
      return false;
    }
    return !isFromRefusedHost(connection);
  }

  /// See [HostCounts#goOnlyHosts].
  public Map<String, Integer> goOnlyHosts() {
    return hostCounts.goOnlyHosts();
  }

  /// Sets the IP addresses from which new HTTP/2 connections are refused.
  public void refuseHosts(Set<String> hosts) {
    refusedHosts = hosts;
  }

  private boolean isFromRefusedHost(Channel connection) {
    Set<String> hosts = refusedHosts;
    return !hosts.isEmpty() && hosts.contains(ClientConnection.remoteHostOf(connection));
  }

  /// Returns the open connections, excluding overflow connections.
  public List<Channel> openConnections() {
    return open.all();
  }

  /// Aborts every connection. The result completes when all are closed.
  public Future<Void> abortAll() {
    ChannelGroup all = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    all.addAll(open.all());
    all.addAll(overflow);
    all.forEach(ConnectionLimit::abort);
    return all.newCloseFuture();
  }

  /// Closes a connection abruptly, like a network failure, so that the client reconnects. With a
  /// normal close, gRPC would wait for as long as the client keeps a stream open. Cancelling the
  /// streams would not work either, because the Go client does not retry a cancelled stream, even a
  /// watch.
  private static void abort(Channel connection) {
    if (connection.isRegistered()) {
      connection.eventLoop().execute(() -> connection.unsafe().close(connection.voidPromise()));
    } else {
      // A newly accepted connection has no event loop yet, so abort it when it is registered with
      // one.
      connection
          .pipeline()
          .addFirst(
              new ChannelInitializer<>() {
                @Override
                protected void initChannel(Channel registered) {
                  abort(registered);
                }
              });
    }
  }

  private void onClosed(Channel connection) {
    overflow.remove(connection);
    open.remove(connection);
    if (open.size() < maxConnections() / 10 * 9) {
      warned.set(false);
    }
  }

  /// Logs a warning about a rejected connection. Further warnings are suppressed until a tenth of
  /// the limit is free again, so that connection churn cannot flood the logs.
  private void logRejectionOnce(Channel refused) {
    if (warned.compareAndSet(false, true)) {
      LOG.atWarn()
          .addKeyValue("address", refused.remoteAddress())
          .addKeyValue(
              "reason",
              "%d client connections are open, and this member has no %s for more"
                  .formatted(
                      open.size(),
                      maxConnectionsByMemory() < fileDescriptors
                          ? "memory"
                          : "file descriptors (ulimit -n)"))
          .addKeyValue("remedy", "raise that limit, or make clients share connections")
          .log("rejected a client connection");
    }
  }

  private void closeExcessConnections() {
    long surplus = open.size() - Math.max(1, clientMemoryBytesMax() / BYTES_EACH);
    if (surplus > 0) {
      LOG.atWarn()
          .addKeyValue("connections", surplus)
          .log("closing client connections because the key index needs their memory");
      for (long i = 0; i < surplus; i++) {
        open.evict().ifPresent(ConnectionLimit::abort);
      }
    }
  }

  /// Applies the limit to each accepted connection, before any other handler sees it.
  private final class AdmissionHandler extends ChannelInboundHandlerAdapter {
    private final int overflowMax;

    AdmissionHandler(boolean allowOverflow) {
      overflowMax = allowOverflow ? OVERFLOW_MAX : 0;
    }

    /// Admits a newly accepted connection and tracks it until it closes, or closes it if it is over
    /// the limit.
    @Override
    public void channelRead(ChannelHandlerContext listening, Object message) {
      Channel connection = (Channel) message;
      // A port without HTTP/1.1 has no protocol detection that would refuse the connection later.
      if (overflowMax == 0 && isFromRefusedHost(connection)) {
        connection.unsafe().closeForcibly();
        return;
      }
      Holder holder = initialHolder(connection);
      if (open.size() < maxConnections() || tryEvictFor(holder)) {
        open.add(connection, holder);
      } else if (overflow.size() < overflowMax) {
        overflow.add(connection);
        Runnable close =
            () -> {
              var _ = connection.close();
            };
        var _ = listening.executor().schedule(close, OVERFLOW_SECONDS_MAX, TimeUnit.SECONDS);
      } else {
        logRejectionOnce(connection);
        // A normal close needs an event loop, which this connection does not have yet.
        connection.unsafe().closeForcibly();
        return;
      }
      ClientConnection.attach(
          connection,
          accepted.incrementAndGet(),
          users,
          pacing,
          hostCounts,
          user -> open.reassign(connection, user));
      var _ = connection.closeFuture().addListener(_ -> onClosed(connection));
      if (Epoll.isAvailable()) {
        connection.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, UNSENT_BYTES_MAX);
        connection.config().setOption(EpollChannelOption.TCP_USER_TIMEOUT, STUCK_MILLIS_MAX);
      }
      listening.fireChannelRead(connection);
    }

    /// Starts the periodic check that closes connections when the key index needs their memory.
    @Override
    public void channelActive(ChannelHandlerContext listening) {
      Future<?> checks =
          listening
              .executor()
              .scheduleWithFixedDelay(
                  ConnectionLimit.this::closeExcessConnections,
                  CHECK_INTERVAL_SECONDS,
                  CHECK_INTERVAL_SECONDS,
                  TimeUnit.SECONDS);
      var _ = listening.channel().closeFuture().addListener(_ -> checks.cancel(false));
      listening.fireChannelActive();
    }
  }
}
