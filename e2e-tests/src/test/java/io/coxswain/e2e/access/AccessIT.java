package io.coxswain.e2e.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.Poller;
import io.coxswain.server.node.RegisteredRoutes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Sends every request of `access.txt` as every caller, and compares the table with the routes that
/// the servers have.
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccessIT {
  /// The key of the store's only entry, and also the start of its value.
  private static final String SECRET = "secret/key-1";

  private static final Pattern DENIED =
      Pattern.compile(
          "^(403|PERMISSION_DENIED) |etcdserver: (permission denied|user name is empty|user name"
              + " not found|invalid auth token)");

  /// These ports reject every caller of the table in the TLS handshake.
  private static final List<String> PEER_PORTS = List.of("peer", "learner");

  private static final Pattern SERVED = Pattern.compile("(?s)(OK|200|101) (?!.*\"code\":).*");
  private static final String INDEX = "404 no such page; this port serves ";

  private final List<Caller> callers = new ArrayList<>();
  private Servers servers;
  private Caller root;
  private Caller peer;
  private String stateBefore;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    servers = new Servers(directory);
    servers.startMember();
    root = servers.client("root", "root");
    peer = servers.peer();
    createData();
    servers.startOthers();

    Caller browser = servers.client("browser", "root");
    browser.setOrigin("https://page.example");
    browser.setToken(logIn("root"));
    Caller user = servers.client("user", "ann");
    user.setToken(logIn("ann"));
    Caller removed = servers.client("removed user", "bob");
    removed.setToken(logIn("bob"));
    var _ = asRoot("Auth/UserDelete", "{name: 'bob'}");
    callers.addAll(
        List.of(servers.stranger(), browser, servers.client("application", ""), user, removed));

    for (String port : List.of("agent", "replicator", "importer", "restore")) {
      new Poller(servers.tools())
          .until(port + " to listen", () -> get(port, "/").startsWith(INDEX));
    }
    new Poller(servers.tools())
        .until("the waiting member to listen", () -> get("waiting", "/livez").startsWith("200"));
    stateBefore = state();
  }

  @AfterAll
  void stop() throws IOException {
    servers.close();
  }

  /// Bob may use the secret until he is removed. Ann may use another prefix.
  private void createData() throws IOException {
    for (String name : List.of("root", "ann", "bob")) {
      var _ = asRoot("Auth/UserAdd", "{name: '%s', password: 'password'}".formatted(name));
      var _ = asRoot("Auth/RoleAdd", "{name: '%s'}".formatted(name));
      var _ = asRoot("Auth/UserGrantRole", "{user: '%1$s', role: '%1$s'}".formatted(name));
    }
    for (List<String> role : List.of(List.of("ann", "ann"), List.of("bob", "secret"))) {
      String grant =
          "{name: '%1$s', perm: {permType: 'READWRITE', key: <%2$s/>, range_end: <%2$s0>}}"
              .formatted(role.getFirst(), role.getLast());
      var _ = asRoot("Auth/RoleGrantPermission", grant);
    }
    var _ = asRoot("Lease/LeaseGrant", "{ID: 1, TTL: 3600}");
    var _ = asRoot("Lease/LeaseGrant", "{ID: 2, TTL: 3600}");
    var _ =
        asRoot("KV/Put", "{key: <%1$s>, value: <%1$s has a value>, lease: 1}".formatted(SECRET));
    var _ = asRoot("Auth/AuthEnable", "{}");
  }

  static List<Row> rows() throws IOException {
    return Row.readAll();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void onlyTheCallersOfTheTableAreServed(Row row) throws Exception {
    assertThat(row.cells()).hasSameSizeAs(callers);
    SoftAssertions all = new SoftAssertions();
    for (int column = 0; column < callers.size(); column++) {
      for (String response : send(row, callers.get(column))) {
        boolean denied =
            PEER_PORTS.contains(row.port())
                ? response.startsWith(Caller.DISCONNECTED)
                : DENIED.matcher(response).find();
        all.assertThat(row.allows(column) ? !denied && SERVED.matcher(response).matches() : denied)
            .as("%s: the %s got %.300s", row, callers.get(column), response)
            .isTrue();
        all.assertThat(response)
            .doesNotContain(SECRET, Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8)));
      }
    }
    all.assertAll();
    assertThat(state()).isEqualTo(stateBefore);
  }

  @Test
  void everyRouteHasARow() throws Exception {
    List<String> served = new ArrayList<>();
    for (String port : servers.ports()) {
      routesOf(port).forEach(route -> served.add(port + " " + route));
    }
    assertThat(rows().stream().map(Row::toString).distinct())
        .containsExactlyInAnyOrderElementsOf(served);
  }

  private List<String> routesOf(String port) throws InterruptedException {
    List<String> routes = new ArrayList<>();
    switch (port) {
      case "client" -> routes.addAll(servers.clientRoutes());
      case "metrics", "waiting" -> {
        // Their routes are selected from those of the client port.
        String unserved = port.equals("waiting") ? "503" : "404";
        for (String route : servers.clientRoutes()) {
          if (route.startsWith("/") && !get(port, route).startsWith(unserved)) {
            routes.add(route);
          }
        }
      }
      case "peer" -> {
        routes.addAll(RegisteredRoutes.peerPages());
        Rpcs.names().stream()
            .filter(rpc ->
                !peer.call(servers.url(port), rpc, Rpcs.probe(rpc)).startsWith("UNIMPLEMENTED"))
            .forEach(routes::add);
      }
      default -> routes.addAll(List.of(get(port, "/").replace(INDEX, "").split(" ", -1)));
    }
    return routes;
  }

  /// Returns the response for each protocol that the route speaks.
  private List<String> send(Row row, Caller caller) throws IOException, InterruptedException {
    URI server = servers.url(row.port());
    if (row.isGrpc()) {
      return List.of(
          caller.call(server, row.route(), List.of(Rpcs.request(row.route(), row.request()))));
    }
    URI url = server.resolve(row.route().replaceFirst("/$", "/name"));
    if (row.isEtcdJson()) {
      return List.of(
          caller.send(url, row.request(), true),
          caller.send(server.resolve(row.route().replace("/v3/", "/v3beta/")), row.request(), true),
          caller.sendOverWebSocket(url, row.request()));
    }
    boolean rpc = Rpcs.names().contains(row.route().substring(1));
    return rpc
        ? List.of(caller.send(url, row.request(), false))
        : List.of(caller.send(url, row.route().matches("/(requests|spec)/") ? "{}" : "", true));
  }

  /// The keys, users, members and alarms. No row may change them.
  private String state() throws IOException {
    return asRoot("KV/Range", "{key: <a>, range_end: <z>}")
        + asRoot("Auth/AuthStatus", "{}")
        + asRoot("Cluster/MemberList", "{}")
        + asRoot("Maintenance/Alarm", "{}");
  }

  private String get(String port, String path) throws InterruptedException {
    return peer.send(servers.url(port).resolve(path), "", false);
  }

  private String logIn(String name) throws IOException {
    return asRoot("Auth/Authenticate", "{name: '%s', password: 'password'}".formatted(name))
        .replaceFirst("(?s).*token: \"(.*)\".*", "$1");
  }

  private String asRoot(String method, String request) throws IOException {
    String name = "etcdserverpb." + method;
    String response =
        root.call(servers.url("client"), name, List.of(Rpcs.request(name, Row.json(request))));
    assertThat(response).as(method).startsWith("OK ");
    return response;
  }
}
