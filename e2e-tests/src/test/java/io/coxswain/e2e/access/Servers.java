package io.coxswain.e2e.access;

import static java.util.Objects.requireNonNull;

import com.google.common.io.Closer;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.StoreProcess;
import io.coxswain.operator.HealthServer;
import io.coxswain.server.base.tls.TestCertificate;
import io.coxswain.server.node.RegisteredRoutes;
import io.coxswain.server.process.EmbeddedMember;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A member, the tools and the operator's HTTP server, with the TLS settings of a StoreCluster. Of
/// those it chooses the most open: the member is in a site, and client certificates are optional.
final class Servers implements AutoCloseable {
  private static final String PEER_NAME = "config-peers.demo.svc";

  private final Path directory;
  private final TestCertificate memberCa = TestCertificate.authority("members").selfSigned();
  private final TestCertificate clientCa = TestCertificate.authority("clients").selfSigned();
  private final Map<String, URI> ports = new TreeMap<>();
  private final List<StoreProcess> tools = new ArrayList<>();
  private final Closer running = Closer.create();
  private List<String> clientRoutes = List.of();

  Servers(Path directory) {
    this.directory = directory;
  }

  void startMember() throws Exception {
    Path server = credentials("server", memberCa, "member");
    Files.writeString(server.resolve("ca.crt"), clientCa.chainPem());
    Path peer = credentials("peer", memberCa, "member", PEER_NAME);
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--listen-client-urls=" + newPort("client", "https"),
                "--advertise-client-urls=" + url("client"),
                "--listen-peer-urls=" + newPort("peer", "https"),
                "--initial-advertise-peer-urls=" + url("peer"),
                "--name=config-0",
                "--initial-cluster=config-0=" + url("peer"),
                "--listen-metrics-urls=" + newPort("metrics", "http"),
                "--peer-cert-allowed-hostname=" + PEER_NAME,
                "--client-cert-optional",
                "--site=east",
                "--bcrypt-cost=4"));
    Map.of("--", server, "--peer-", peer)
        .forEach((prefix, files) ->
            flags.addAll(
                List.of(
                    prefix + "cert-file=" + files.resolve("tls.crt"),
                    prefix + "key-file=" + files.resolve("tls.key"),
                    prefix + "trusted-ca-file=" + files.resolve("ca.crt"),
                    prefix + "client-cert-auth=true")));
    EmbeddedMember member = EmbeddedMember.start(directory, flags.toArray(String[]::new));
    running.register(member::close);
    clientRoutes = RegisteredRoutes.ofClientPort(member.node());
  }

  /// The other cluster of the replicator and the importer does not run.
  void startOthers() throws IOException {
    String absent = FreePorts.url();
    Path storage = Files.createDirectories(directory.resolve("storage"));
    Path scratch = Files.createDirectories(directory.resolve("scratch"));
    startTool("agent", "backup", "run", "--storage=" + storage, "--scratch=" + scratch, "--paused");
    startTool("replicator", "standby", "run", "--remote-endpoints=" + absent);
    startTool(
        "importer",
        "import",
        "--etcd-endpoints=" + absent,
        "--directory=" + Files.createDirectories(directory.resolve("import")),
        "--learner-url=" + newPort("learner", "https"),
        "--learner-credentials=" + directory.resolve("peer"));
    // The restore stays in progress, because its key never arrives.
    startProcess(
        "restore",
        List.of(
            "backup",
            "restore",
            "--storage=" + storage,
            "--scratch=" + Files.createDirectories(directory.resolve("restore-scratch")),
            "--encryption-key=/dev/stdin",
            "--listen-address=127.0.0.1",
            "--port=" + newPort("restore", "http").getPort(),
            "--",
            "--data-dir=" + directory.resolve("restored")));
    startWaitingMember(absent);
    HealthServer operator = new HealthServer(0, () -> true, () -> "");
    running.register(operator::close);
    ports.put("operator", URI.create(FreePorts.url(operator.port())));
  }

  private void startTool(String name, String... command) throws IOException {
    List<String> common =
        List.of(
            "--endpoints=" + url("client"),
            "--credentials=" + directory.resolve("root"),
            "--request-token-from=" + directory.resolve("root/tls.key"),
            "--listen-address=127.0.0.1",
            "--port=" + newPort(name, "http").getPort());
    startProcess(name, Stream.concat(Stream.of(command), common.stream()).toList());
  }

  /// Starts a member that waits to join a cluster which does not run.
  private void startWaitingMember(String absent) throws IOException {
    String peer = FreePorts.url();
    Path server = directory.resolve("server");
    startProcess(
        "waiting",
        List.of(
            "--name=config-1",
            "--data-dir=" + directory.resolve("waiting"),
            "--listen-client-urls=" + newPort("waiting", "https"),
            "--advertise-client-urls=" + url("waiting"),
            "--cert-file=" + server.resolve("tls.crt"),
            "--key-file=" + server.resolve("tls.key"),
            "--trusted-ca-file=" + server.resolve("ca.crt"),
            "--client-cert-auth",
            "--client-cert-optional",
            "--listen-peer-urls=" + peer,
            "--initial-advertise-peer-urls=" + peer,
            "--initial-cluster=config-0=%s,config-1=%s".formatted(absent, peer),
            "--initial-cluster-state=existing"));
  }

  private void startProcess(String name, List<String> arguments) throws IOException {
    StoreProcess tool = new StoreProcess(name, directory.resolve(name + ".log"), arguments);
    running.register(tool::close);
    tools.add(tool);
    tool.start();
  }

  /// A caller with a certificate of the client CA.
  Caller client(String name, String commonName) throws Exception {
    return caller(name, credentials(name, clientCa, commonName));
  }

  Caller stranger() throws Exception {
    return caller("stranger", trusting("stranger"));
  }

  /// A caller with the members' peer certificate.
  Caller peer() throws Exception {
    return caller("peer", directory.resolve("peer"));
  }

  private Caller caller(String name, Path credentials) throws Exception {
    Caller caller = new Caller(name, credentials);
    running.register(caller::close);
    return caller;
  }

  private Path credentials(String name, TestCertificate ca, String commonName, String... hosts)
      throws IOException {
    Path files = trusting(name);
    ca.issue(files.resolve("tls"), "secp256r1", commonName, hosts);
    return files;
  }

  private Path trusting(String name) throws IOException {
    Path files = Files.createDirectories(directory.resolve(name));
    Files.writeString(files.resolve("ca.crt"), memberCa.chainPem());
    return files;
  }

  private URI newPort(String name, String scheme) {
    ports.put(name, URI.create(scheme + "://127.0.0.1:" + FreePorts.one()));
    return url(name);
  }

  URI url(String port) {
    return requireNonNull(ports.get(port), port);
  }

  Set<String> ports() {
    return ports.keySet();
  }

  List<StoreProcess> tools() {
    return tools;
  }

  List<String> clientRoutes() {
    return clientRoutes;
  }

  @Override
  public void close() throws IOException {
    running.close();
  }
}
