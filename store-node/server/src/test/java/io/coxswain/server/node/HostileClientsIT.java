package io.coxswain.server.node;

import static io.coxswain.server.node.RouteBudgets.LARGE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.JsonFormat;
import io.coxswain.harness.Poller;
import io.coxswain.server.frontend.gateway.ClientGateway;
import io.coxswain.server.frontend.gateway.H2Client;
import io.coxswain.server.frontend.gateway.H2Client.Answering;
import io.coxswain.server.frontend.gateway.json.JsonRoutes;
import io.coxswain.server.limits.memory.FairPool;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.process.EmbeddedMember;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs a hostile client against every RPC and HTTP route that a real member serves. A route without a case in [RouteBudgets] fails.
///
/// The user alice is hostile, and bob must not notice. To keep floods short, the test first reserves most of a pool in the flooding user's name.
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HostileClientsIT {
  private static final Map<String, RouteBudgets.Case> CASES = RouteBudgets.all();
  private static final Poller POLLER =
      new Poller(List.of(), Duration.ofSeconds(30), Duration.ofMillis(1));
  private static final int HEADROOM_BYTES = 40 << 10;
  private static final int FLOOD_CALLS = 16;

  private final Map<String, String> tokens = new HashMap<>();
  private final Map<String, MethodDescriptor<?, ?>> methods = new TreeMap<>();
  private EmbeddedMember member;
  private ClientGateway gateway;
  private H2Client alice;
  private H2Client bob;

  /// @param target the full name of the method behind the path, or the path of a page
  record Route(String path, String target, boolean grpc) {}

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    member = EmbeddedMember.start(directory, "--bcrypt-cost=4", "--auth-token-ttl=3600");
    gateway = member.node().clients().gateway();
    gateway.methods().forEach(method -> methods.put(method.getFullMethodName(), method));
    try (H2Client setup = connect("", true)) {
      createData(setup);
      createUsers(setup);
    }
    alice = connect("alice", true);
    bob = connect("bob", true);
    // A connection's first stream is free. With this one open, bob's calls need the pool.
    var _ = bob.send("POST", "/etcdserverpb.Watch/Watch", "application/grpc", new byte[0], false);
  }

  private static void createData(H2Client setup) throws Exception {
    post(setup, "lease/grant", "{ID: 1, TTL: 3600}");
    post(setup, "lease/grant", "{ID: 2, TTL: 3600}");
    post(setup, "kv/put", "{key: <a/" + LARGE + ">, lease: 1}");
    post(setup, "election/campaign", "{name: <a/e>, lease: 1, value: <" + LARGE + ">}");
    Stream.generate(() -> setup.send("POST", "/v3/lease/grant", "{\"TTL\": 3600}"))
        .limit(500)
        .toList()
        .forEach(grant -> assertThat(grant.whole.join()).contains("TTL"));
  }

  private void createUsers(H2Client setup) throws Exception {
    List<String> users = List.of("root", "alice", "bob");
    for (String user : users) {
      post(setup, "auth/user/add", "{name: '%s', password: 'secret'}".formatted(user));
      post(setup, "auth/role/add", "{name: '%s'}".formatted(user));
      post(setup, "auth/user/grant", "{user: '%s', role: '%<s'}".formatted(user));
      post(
          setup,
          "auth/role/grant",
          "{name: '%s', perm: {permType: 2, key: <a>, range_end: <%s>}}".formatted(user, LARGE));
    }
    post(setup, "auth/role/add", "{name: '%s'}".formatted(LARGE));
    post(setup, "auth/user/grant", "{user: 'alice', role: '%s'}".formatted(LARGE));
    post(setup, "auth/enable", "{}");
    for (String user : users) {
      String login =
          post(setup, "auth/authenticate", "{name: '%s', password: 'secret'}".formatted(user));
      tokens.put(user, login.replaceAll("(?s).*\"token\":\"([^\"]+).*", "$1"));
    }
  }

  @AfterAll
  void stop() {
    alice.close();
    bob.close();
    member.close();
  }

  @BeforeEach
  @AfterEach
  void nothingStaysReserved() throws InterruptedException {
    for (String name : gateway.pools().keySet()) {
      POLLER.until(name + " to be released", () -> pool(name).used() == 0);
    }
    for (Share share : List.of(Share.REQUESTS, Share.ANSWERS, Share.WATCHES)) {
      POLLER.until(share + " to be released", () -> taken(share) == 0);
    }
  }

  Stream<String> methodNames() {
    return methods.keySet().stream();
  }

  List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    methods.keySet().forEach(name -> routes.add(grpc(name)));
    JsonRoutes.METHODS.forEach(
        (path, method) -> routes.add(new Route("/v3/" + path, method.getFullMethodName(), false)));
    for (String path : gateway.httpPaths()) {
      String name = path.substring(1);
      routes.add(new Route(path, methods.containsKey(name) ? name : path, false));
    }
    routes.sort(Comparator.comparing(Route::path));
    return routes;
  }

  @Test
  void everyRouteHasABudgetAndACase() {
    assertThat(CASES.keySet())
        .as("bound the memory of a new route, and add it to RouteBudgets")
        .hasSameElementsAs(routes().stream().map(Route::target).toList());
  }

  @ParameterizedTest
  @MethodSource("routes")
  void aHostileCallCountsAgainstItsBudget(Route route) throws Exception {
    RouteBudgets.Case hostile = requireNonNull(CASES.get(route.target()), "add it to RouteBudgets");
    Function<H2Client, Answering> call = call(route, hostile.request());
    switch (hostile.budget()) {
      case ROOT_ONLY -> assertThat(outcome(call.apply(alice))).contains("permission denied");
      case SMALL_RESPONSE ->
          assertThat(outcome(call.apply(alice)))
              .hasSizeLessThan(4096)
              .doesNotContain("permission denied");
      case STREAMS -> flood("streams", "alice", call);
      case WAITING_CALLS -> flood("waiting_calls", "alice", call);
      case RESPONSES -> leaveUnread(Share.ANSWERS, call);
      case WATCHES -> leaveUnread(Share.WATCHES, call);
    }
  }

  /// gRPC keeps a request, and does not run the method, until the client half-closes. The caller is root so that no method rejects it early.
  @ParameterizedTest
  @MethodSource("methodNames")
  void callsThatAreNeverHalfClosedAreBounded(String method) throws Exception {
    byte[] padding =
        UnknownFieldSet.newBuilder()
            .addField(
                1000,
                UnknownFieldSet.Field.newBuilder()
                    .addLengthDelimited(ByteString.copyFromUtf8(LARGE))
                    .build())
            .build()
            .toByteArray();
    boolean keepsRequest = requireNonNull(methods.get(method)).getType().clientSendsOneMessage();
    flood(
        keepsRequest ? "open_requests" : "streams",
        "root",
        client -> client.call(method, padding, false));
  }

  @Test
  void theValuesOfWaitingCampaignsAreBounded() throws Exception {
    String method = "v3electionpb.Election/Campaign";
    for (Route route : List.of(grpc(method), new Route("/v3/election/campaign", method, false))) {
      flood(
          "open_requests", "alice", call(route, "{name: <a/e>, lease: 2, value: <" + LARGE + ">}"));
      nothingStaysReserved();
    }
  }

  @Test
  void anonymousStreamsHaveTheirOwnPool() throws Exception {
    flood(
        "anonymous_streams",
        "",
        client -> client.call("etcdserverpb.Watch/Watch", new byte[0], false));
  }

  @Test
  void anObserverThatDoesNotReadIsSentOneValue() throws Exception {
    Function<H2Client, Answering> observe =
        call(grpc("v3electionpb.Election/Observe"), "{name: <a/e>}");
    try (H2Client stalled = connect("alice", false);
        H2Client reading = connect("alice", true)) {
      var _ = observe.apply(stalled);
      Answering values = observe.apply(reading);
      for (int i = 0; i < 5; i++) {
        String mark = "value-" + i;
        post(alice, "kv/put", "{key: <a/e/1>, lease: 1, value: <%s%s>}".formatted(mark, LARGE));
        POLLER.until(mark, () -> String.join("", values.pieces).contains(mark));
      }
      POLLER.until("exactly one unread value", () -> taken(Share.ANSWERS) / LARGE.length() == 1);
    }
  }

  @Test
  void anEvictedWaiterGetsAnErrorAndLeavesNoKey() throws Exception {
    FairPool pool = pool("waiting_calls");
    FairPool.Reservation ballast = pool.newReservation(Holder.user("alice"), () -> {});
    assertThat(ballast.tryResize(pool.capacity() - (24 << 10))).isTrue();
    try {
      Answering waiter = call(grpc("v3lockpb.Lock/Lock"), "{name: <a/e>, lease: 2}").apply(alice);
      POLLER.until("the waiter's watch", () -> taken(Share.WATCHES) > 0);

      post(bob, "lock/lock", "{name: <b/lock>, lease: 2}");

      assertThat(outcome(waiter)).contains("too many requests");
      assertThat(post(alice, "kv/range", "{key: <a/e/2>}")).doesNotContain("kvs");
    } finally {
      ballast.release();
    }
  }

  @Test
  void aTenantsWatchersAreLimitedOrOnlyCounted() throws Exception {
    String admin = "/coxswain.admin.v1.Admin/";
    String tenant = "{tenant: {name: 't', users: ['bob'], limits: {watchers: 1}, mode: MODE}}";
    Function<H2Client, Answering> watch =
        call(grpc("etcdserverpb.Watch/Watch"), "{create_request: {key: <b/w>}}");
    try (H2Client root = connect("root", true);
        H2Client watcher = connect("bob", true)) {
      POLLER.until(
          "feature level 2",
          () ->
              root.send("POST", admin + "PutTenant", RouteBudgets.json(tenant.replace("MODE", "0")))
                  .whole
                  .join()
                  .equals("{}"));
      Answering first = watch.apply(watcher);
      assertThat(first.pieces.take()).doesNotContain("too many requests");
      assertThat(watch.apply(watcher).pieces.take()).contains("limit of watchers");

      first.cancel();
      POLLER.until("the watcher to close", () -> taken(Share.WATCHES) == 0);
      assertThat(watch.apply(watcher).pieces.take()).doesNotContain("too many requests");

      post(root, admin + "PutTenant", tenant.replace("MODE", "1"));
      assertThat(watch.apply(watcher).pieces.take()).doesNotContain("too many requests");
      assertThat(post(root, admin + "ListTenants", "{}"))
          .contains(RouteBudgets.json("watchers:{used:'2',rejected:'1',would_reject:'1'}"));
      post(root, admin + "DeleteTenant", "{name: 't'}");
    }
  }

  private void flood(String poolName, String user, Function<H2Client, Answering> call)
      throws Exception {
    FairPool pool = pool(poolName);
    long rejected = pool.rejectionCount();
    FairPool.Reservation ballast = pool.newReservation(Holder.user(user), () -> {});
    assertThat(ballast.tryResize(pool.capacity() - HEADROOM_BYTES)).isTrue();
    try (H2Client hostile = connect(user, false)) {
      for (int i = 0; i < FLOOD_CALLS; i++) {
        var _ = call.apply(hostile);
      }
      POLLER.until(poolName + " to reject a call", () -> pool.rejectionCount() > rejected);
      assertBobIsServed();
    } finally {
      ballast.release();
    }
  }

  private void leaveUnread(Share share, Function<H2Client, Answering> call) throws Exception {
    post(alice, "kv/put", "{key: <a/big>, value: <" + LARGE + ">}");
    try (H2Client hostile = connect("alice", false)) {
      assertThat(call.apply(hostile).status.get()).isEqualTo(200);
      assertBobIsServed();
      POLLER.until("the unread response to count against " + share, () -> taken(share) > 0);
    }
  }

  /// This call needs a stream, an open request and a waiting call.
  private void assertBobIsServed() throws Exception {
    post(bob, "lock/lock", "{name: <b/lock>, lease: 2" + " ".repeat(LARGE.length()) + "}");
  }

  private Function<H2Client, Answering> call(Route route, String request) throws IOException {
    MethodDescriptor<?, ?> method = methods.get(route.target());
    String json = RouteBudgets.json(request);
    if (method == null || !route.grpc()) {
      return client -> client.send(method == null ? "GET" : "POST", route.path(), json);
    }
    Object prototype =
        ((PrototypeMarshaller<?>) method.getRequestMarshaller()).getMessagePrototype();
    Message.Builder message = ((Message) requireNonNull(prototype)).newBuilderForType();
    JsonFormat.parser().merge(json, message);
    return client ->
        client.call(
            route.target(),
            message.build().toByteArray(),
            method.getType().clientSendsOneMessage());
  }

  private static Route grpc(String method) {
    return new Route("/" + method, method, true);
  }

  /// Waits for the end of a call, and returns its response and error text.
  private static String outcome(Answering call) throws Exception {
    call.whole.get();
    return String.join("", call.pieces) + call.grpcMessage.getNow("");
  }

  private static String post(H2Client client, String path, String request) throws Exception {
    Answering call =
        client.send(
            "POST", path.startsWith("/") ? path : "/v3/" + path, RouteBudgets.json(request));
    String response = outcome(call);
    assertThat(call.status.get()).as("%s: %s", path, response).isEqualTo(200);
    return response;
  }

  private H2Client connect(String user, boolean reads) {
    URI url = URI.create(member.clientUrl());
    return new H2Client(
        new InetSocketAddress(url.getHost(), url.getPort()), tokens.getOrDefault(user, ""), reads);
  }

  private FairPool pool(String name) {
    return requireNonNull(gateway.pools().get(name));
  }

  private long taken(Share share) {
    return member.node().memory().used(share);
  }
}
