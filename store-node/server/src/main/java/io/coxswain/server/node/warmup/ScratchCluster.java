package io.coxswain.server.node.warmup;

import io.coxswain.server.base.platform.Resources;
import io.coxswain.server.base.platform.Sockets;
import io.coxswain.server.base.platform.SystemRandomness;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A temporary three-member cluster inside this process, with a client connection to each member.
/// Not thread-safe.
public final class ScratchCluster implements Closeable {
  static final int SIZE = 3;

  private static final int POLL_MILLIS = 20;
  private static final int CLOSE_MILLIS_MAX = 1000;

  /// Starts one member whose ports admit only this process.
  @FunctionalInterface
  public interface Starter {
    /// @param preregistered whether to create the WAL without asking the other members
    /// @param resources collects everything that the member opens, even if the start fails
    /// @param failed receives the failures that would stop a real member's process
    /// @return a future that completes when the member is ready
    Future<?> start(
        List<String> flags, boolean preregistered, Resources resources, Consumer<Throwable> failed)
        throws IOException, InterruptedException;
  }

  /// Which ports use TLS.
  public record Transport(boolean clientTls, boolean peerTls) {}

  private final Starter starter;
  private final Path directory;
  private final Transport transport;
  private final Pace pace;
  private final ScratchTls tls;
  private final String host = randomLoopbackAddress();
  private final List<Integer> ports;
  private final Resources resources = new Resources();
  private final List<Resources> members =
      Stream.generate(() -> resources.add(new Resources())).limit(SIZE).toList();
  private final List<ManagedChannel> channels = new ArrayList<>();
  private @Nullable EventLoopGroup clientLoop;
  private volatile @Nullable Throwable failure;

  ScratchCluster(Starter starter, Path directory, Transport transport, Pace pace)
      throws IOException {
    this.starter = starter;
    this.directory = directory;
    this.transport = transport;
    this.pace = pace;
    this.tls = new ScratchTls(directory);
    this.ports = Sockets.freePorts(host, 3 * SIZE);
  }

  /// Picks a random loopback address, so that the cluster cannot take a port that another program
  /// is about to bind on 127.0.0.1.
  private static String randomLoopbackAddress() {
    long bits = new SystemRandomness().nextLong();
    return "127."
        + (128 + (bits & 63))
        + "."
        + ((bits >> 8) & 255)
        + "."
        + (1 + ((bits >> 16) & 127));
  }

  /// Starts the members one at a time, to spread out the CPU load. The first two create their WAL
  /// without asking their peers. The last bootstraps as a real member does.
  void start() throws IOException, InterruptedException {
    if (transport.clientTls || transport.peerTls) {
      tls.issueCertificates(host);
    }
    Future<?> first = startMember(0, true);
    awaitReady(startMember(1, true));
    awaitReady(first);
    awaitReady(startMember(2, false));
    connectToAll();
  }

  /// Stops a member without a leader transfer.
  void kill(int member) throws IOException {
    members.get(member).close();
  }

  void restart(int member) throws IOException, InterruptedException {
    awaitReady(startMember(member, false));
    channel(member).resetConnectBackoff();
  }

  ManagedChannel channel(int member) {
    return channels.get(member % SIZE);
  }

  /// Returns the member's second client address. It is plaintext, because a TLS client for HTTP
  /// would make the JVM load and compile code that the member never runs.
  InetSocketAddress httpAddress(int member) {
    return new InetSocketAddress(host, ports.get(2 * SIZE + member % SIZE));
  }

  /// Blocks until [Pace] allows the next step.
  ///
  /// @throws IOException if a member has failed
  void awaitNextStep() throws IOException, InterruptedException {
    pace.awaitNextStep();
    Throwable failed = failure;
    if (failed != null) {
      throw new IOException("a scratch member failed: " + failed, failed);
    }
  }

  /// Starts a member and returns a future for its readiness. The start runs on another thread so
  /// that it can be interrupted: a bootstrap waits for the other members without a time limit.
  private Future<?> startMember(int member, boolean preregistered)
      throws IOException, InterruptedException {
    awaitNextStep();
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      try {
        AtomicReference<Future<?>> ready = new AtomicReference<>();
        Future<?> started =
            thread.submit(() -> {
              ready.set(
                  starter.start(
                      flags(member),
                      preregistered,
                      members.get(member),
                      failed -> failure = failed));
              return member;
            });
        awaitReady(started);
        return Objects.requireNonNull(ready.get());
      } finally {
        thread.shutdownNow();
      }
    }
  }

  private void awaitReady(Future<?> ready) throws IOException, InterruptedException {
    while (true) {
      try {
        ready.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException notYet) {
        awaitNextStep();
      } catch (ExecutionException failed) {
        throw new IOException("a scratch member did not start: " + failed.getCause(), failed);
      }
    }
  }

  private List<String> flags(int member) {
    String clientUrl = url(transport.clientTls, ports.get(member));
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--name=scratch-" + member,
                "--data-dir=" + directory.resolve("scratch-" + member),
                "--bcrypt-cost=4",
                "--listen-client-urls="
                    + clientUrl
                    + ","
                    + url(false, httpAddress(member).getPort()),
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + peerUrl(member),
                "--initial-advertise-peer-urls=" + peerUrl(member),
                IntStream.range(0, SIZE)
                    .mapToObj(i -> "scratch-" + i + "=" + peerUrl(i))
                    .collect(Collectors.joining(",", "--initial-cluster=", ""))));
    if (transport.clientTls) {
      flags.addAll(tls.flags("--"));
    }
    if (transport.peerTls) {
      flags.addAll(tls.flags("--peer-"));
    }
    return flags;
  }

  private String peerUrl(int member) {
    return url(transport.peerTls, ports.get(SIZE + member));
  }

  private String url(boolean secure, int port) {
    return (secure ? "https://" : "http://") + host + ":" + port;
  }

  /// Opens a connection to a member, which lasts until the cluster is closed.
  ///
  /// @param userAgent precedes gRPC's own user agent, unless it is null
  ManagedChannel connect(int member, @Nullable String userAgent) throws IOException {
    ChannelCredentials credentials =
        transport.clientTls ? tls.clientCredentials() : InsecureChannelCredentials.create();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(new InetSocketAddress(host, ports.get(member)), credentials)
            .eventLoopGroup(Objects.requireNonNull(clientLoop))
            .channelType(Sockets.clientChannelType(false))
            .userAgent(userAgent)
            .directExecutor()
            .disableRetry()
            .build();
    resources.onClose(
        () -> channel.shutdownNow().awaitTermination(CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS));
    return channel;
  }

  private void connectToAll() throws IOException {
    EventLoopGroup loop =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("warm-up", true), Sockets.ioHandlers());
    resources.onClose(() ->
        loop.shutdownGracefully(0, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
            .await(CLOSE_MILLIS_MAX));
    clientLoop = loop;
    for (int member = 0; member < SIZE; member++) {
      channels.add(connect(member, null));
    }
  }

  @Override
  public void close() throws IOException {
    resources.close();
  }
}
