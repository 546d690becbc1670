package io.coxswain.server.frontend.gateway;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.Identity;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.tls.PortSecurity;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.frontend.api.ClientApi;
import io.coxswain.server.frontend.api.FakeMember;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.pacing.FakePacing;
import io.coxswain.server.statemachine.validation.ApiLimits;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/// A port on loopback over a [FakeMember].
public final class GatewayUnderTest implements AutoCloseable {
  public static final ApiLimits LIMITS = new ApiLimits(64 * 1024, 128);

  /// Bound of every wait; the machine may be slow.
  public static final Duration PATIENCE = Duration.ofSeconds(30);

  /// Knows its version.
  private static final AdminGrpc.AdminImplBase ADMIN =
      new AdminGrpc.AdminImplBase() {
        @Override
        public void describe(DescribeRequest request, StreamObserver<DescribeResponse> client) {
          Identity identity = Identity.newBuilder().setVersion("0.1.0").build();
          client.onNext(DescribeResponse.newBuilder().setIdentity(identity).build());
          client.onCompleted();
        }
      };

  public final FakeMember member = new FakeMember();

  /// Seconds that have passed on the server's clock.
  volatile long seconds;

  final Metrics metrics = new Metrics();
  public final ClientPort port;
  public final ClientGateway gateway;
  private final NettyLoops loops = new NettyLoops(2, "test-client", new FakePacing());
  private final HttpClient http =
      HttpClient.newBuilder().version(Version.HTTP_1_1).connectTimeout(PATIENCE).build();

  public GatewayUnderTest() throws IOException {
    this(LIMITS);
  }

  GatewayUnderTest(ApiLimits limits) throws IOException {
    this(limits, MemoryPlan.DEFAULT);
  }

  public GatewayUnderTest(ApiLimits limits, MemoryPlan plan) throws IOException {
    this(limits, plan, true);
  }

  GatewayUnderTest(ApiLimits limits, MemoryPlan plan, boolean redirect) throws IOException {
    member.memory = new Ledger(plan);
    Random random = new Random(1);
    ClientApi api =
        new ClientApi(
            member.backend(new ToldClock()),
            limits,
            loops,
            random::nextLong,
            new ClientApi.CallMetricsSettings(metrics, new ToldClock(), false),
            redirect);
    gateway =
        new ClientGateway(
            loops,
            api,
            List.of(ADMIN.bindService()),
            member.backend(new ToldClock()),
            metrics,
            new ToldClock(),
            PortLimits.DEFAULT);
    port =
        gateway.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), PortSecurity.NONE);
  }

  public int portNumber() {
    return ((InetSocketAddress) port.address()).getPort();
  }

  public Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), portNumber());
    socket.setSoTimeout((int) PATIENCE.toMillis());
    return socket;
  }

  public HttpResponse<String> send(String method, String path, String body)
      throws IOException, InterruptedException {
    return send(method, path, body.getBytes(StandardCharsets.UTF_8));
  }

  HttpResponse<String> send(String method, String path, byte[] body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(uri(path))
            .timeout(PATIENCE)
            .method(
                method,
                body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body))
            .build();
    return http.send(request, BodyHandlers.ofString());
  }

  public HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return send("GET", path, "");
  }

  private URI uri(String path) {
    return URI.create("http://127.0.0.1:" + portNumber() + path);
  }

  @Override
  public void close() {
    gateway.close(Duration.ofMillis(100));
    loops.close();
    http.close();
    metrics.close();
  }

  private final class ToldClock implements Clock {
    @Override
    public long nanoTime() {
      return TimeUnit.SECONDS.toNanos(seconds);
    }

    @Override
    public long wallMillis() {
      return 1_790_000_000_000L;
    }
  }
}
