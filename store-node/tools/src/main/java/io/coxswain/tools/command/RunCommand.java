package io.coxswain.tools.command;

import io.coxswain.api.schedule.Schedule;
import io.coxswain.client.Failures;
import io.coxswain.server.node.ToolSupport;
import io.coxswain.tools.agent.Agent;
import io.coxswain.tools.agent.AgentMetrics;
import io.coxswain.tools.agent.GrpcSource;
import io.coxswain.tools.agent.Policy;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.Retention;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.process.StatusServer;
import io.coxswain.tools.storage.DirectoryStore;
import io.coxswain.tools.storage.ObjectStore;
import io.coxswain.tools.storage.StorageRelay;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs the backup agent.
@Command(
    name = "run",
    description =
        "Run the backup agent, which takes scheduled snapshots and continuously archives the Raft"
            + " log.")
final class RunCommand implements Callable<Integer> {
  private static final Duration KEY_CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
  private static final int KEPT = 28;

  /// How long to wait for the members, which a service manager may start together with the agent.
  private static final Duration MEMBERS_START_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  @Mixin StorageOptions storage = new StorageOptions();
  @Mixin ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = "--cluster-id",
      description =
          "ID of the cluster to back up, in hex. Default: the ID that the members report.")
  @Nullable String clusterId;

  @Option(names = "--cluster-name", description = "Cluster name to record in the backup manifests.")
  String name = "";

  @Option(
      names = "--schedule",
      description = "Cron schedule for snapshots, in UTC. Default: 0 */6 * * *.")
  Schedule schedule = new Schedule("0 */6 * * *");

  @Option(
      names = "--keep-count",
      description =
          "Number of snapshots to keep. Those taken after a gap in the Raft log count apart."
              + " Default: "
              + KEPT
              + ", unless --keep-for is set.")
  @Nullable Integer count;

  @Option(
      names = "--keep-for",
      description = "Retention period for point-in-time recovery, such as 36h or 14d.")
  @Nullable Duration age;

  @Option(
      names = "--snapshots-only",
      description = "Do not archive the Raft log. This disables point-in-time recovery.")
  boolean snapshotsOnly;

  @Option(
      names = "--paused",
      description =
          "Take only requested snapshots: no schedule, no log archiving and no deletion of old"
              + " backups.")
  boolean paused;

  @Option(
      names = "--port",
      description =
          "HTTP port for /status, /metrics, /requests and /storage. Default: ${DEFAULT-VALUE}.")
  int port = StatusServer.PORT;

  @Mixin ListenAddress listen = new ListenAddress();

  @Override
  public Integer call() throws IOException, InterruptedException {
    long known = clusterId == null ? 0 : Long.parseUnsignedLong(clusterId, 16);
    GrpcSource source = new GrpcSource(cluster.endpoints(), known);
    String id = Long.toHexString(known != 0 ? known : fetchClusterId(source));
    Scratch scratch = storage.scratch.open();
    ObjectStore store = storage.openStore();
    Archives archives = new Archives(store, storage.codec(), scratch);
    Policy policy =
        new Policy(
            name,
            schedule,
            new Retention(
                Objects.requireNonNullElse(count, age == null ? KEPT : Integer.MAX_VALUE),
                Optional.ofNullable(age)),
            !snapshotsOnly,
            paused);
    Agent agent =
        new Agent(
            new Agent.Parts(
                source, archives, id, ToolSupport::loadSnapshot, scratch, InstantSource.system()),
            policy);
    // Without this timeout, half-sent requests could use up all connections. It is not set for all
    // commands, because the importer receives large snapshots over HTTP.
    System.setProperty("sun.net.httpserver.maxReqTime", "10");
    try (StatusServer server =
        new StatusServer(
            listen.withPort(port),
            () -> agent.report().toBuilder().setKeyId(archives.codec().keyId()))) {
      server.servePublic("/metrics", new AgentMetrics(agent, policy)::scrape);
      cluster.requestToken().ifPresent(token -> server.acceptRequests(token, agent::requestBackup));
      if (store instanceof DirectoryStore directory) {
        StorageRelay relay = new StorageRelay(directory, cluster.tokens::secret);
        cluster
            .requestToken()
            .ifPresent(token -> server.serveAuthenticated(StorageRelay.PATH, token, relay));
      }
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(agent, scratch)));
      agent.start(Commands::haltOnCrash);
      while (storage.codec().keyId().equals(archives.codec().keyId())) {
        Thread.sleep(KEY_CHECK_INTERVAL);
      }
    }
    return Commands.fail(
        "the encryption key has changed; the backup agent exits and must be restarted to use the"
            + " new key");
  }

  private static long fetchClusterId(GrpcSource source) throws IOException, InterruptedException {
    long began = System.nanoTime();
    for (boolean first = true; ; first = false) {
      try {
        return source.read(0).getClusterId();
      } catch (StatusRuntimeException failed) {
        Status.Code code = failed.getStatus().getCode();
        boolean starting = code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED;
        if (!starting || System.nanoTime() - began > MEMBERS_START_TIMEOUT.toNanos()) {
          throw failed;
        }
        if (first) {
          System.err.printf(
              "waiting up to %d s for a member to respond: %s%n",
              MEMBERS_START_TIMEOUT.toSeconds(), Failures.describe(failed));
        }
        Thread.sleep(RETRY_INTERVAL);
      }
    }
  }

  private static void stop(Agent agent, Scratch scratch) {
    try (scratch) {
      var _ = Thread.startVirtualThread(agent::stop).join(STOP_TIMEOUT);
    } catch (IOException | InterruptedException failed) {
      var _ =
          Commands.fail(
              "the scratch directory " + scratch.directory() + " could not be removed: " + failed);
    }
  }
}
