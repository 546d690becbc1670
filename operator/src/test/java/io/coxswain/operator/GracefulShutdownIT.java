package io.coxswain.operator;

import static io.coxswain.operator.apiserver.StoredLease.RELEASED;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.apiserver.StoredLease;
import io.coxswain.operator.controller.RbacPermissions;
import io.coxswain.operator.controller.StoreClusterController;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a stopping operator does with the leader election Lease.
@Timeout(300)
class GracefulShutdownIT {
  private static final String ACQUIRED = "acquired the leader election Lease";
  private static final String STANDING_BY = "standing by";
  private static final String STARTED = "started";
  private static final int EXIT_CODE_OF_SIGTERM = 143;

  private final RecordingApiServer server = new RecordingApiServer();
  private final StoredLease lease = new StoredLease(server);
  private final List<Process> processes = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void close() {
    processes.forEach(Process::destroyForcibly);
    server.close();
  }

  @Test
  void aStandbyTakesOverTheReleasedLease() throws Exception {
    Replica first = start("first");
    first.awaitLog(STARTED, ACQUIRED);
    Replica second = start("second");
    second.awaitLog(STARTED, STANDING_BY);

    assertThat(first.terminate()).isEqualTo(EXIT_CODE_OF_SIGTERM);
    second.awaitLog(ACQUIRED);

    assertThat(lease.holders()).containsExactly("first", RELEASED, "second");
    assertThat(first.log()).doesNotContainIgnoringCase("error");
  }

  @Test
  void aStandbyTouchesNeitherTheLeaseNorStoreTasks() throws Exception {
    lease.giveTo("other");
    Replica standby = start("standby");
    standby.awaitLog(STARTED, STANDING_BY);

    assertThat(standby.terminate()).isEqualTo(EXIT_CODE_OF_SIGTERM);

    assertThat(lease.holders()).containsExactly("other");
    assertThat(server.rights()).isNotEmpty().noneMatch(right -> right.contains("storetasks"));
  }

  @Test
  void aSilentApiServerDoesNotPreventTheExit() throws Exception {
    Replica leader = start("leader");
    leader.awaitLog(STARTED, ACQUIRED);
    lease.stopResponding();

    assertThat(leader.terminate()).isEqualTo(EXIT_CODE_OF_SIGTERM);

    assertThat(leader.log()).contains("timed out waiting");
  }

  @Test
  void aLeaderThatLosesTheLeaseExitsWithoutWaitingForReconciles() throws Exception {
    Replica leader = start("leader");
    leader.awaitLog(STARTED, ACQUIRED);
    lease.giveTo("other");

    assertThat(leader.process().waitFor()).isEqualTo(1);

    assertThat(leader.log()).contains("lost the leader election Lease").doesNotContain("stopping");
    assertThat(lease.holders()).containsExactly("leader", "other");
  }

  /// Runs in this process and without the shutdown timeout, which a slow machine could exceed.
  @ParameterizedTest
  @ValueSource(
      strings = {"patch coxswain.dev/storeclusters/status", "list coxswain.dev/storetasks"})
  void theLeaseIsHeldUntilTheLastRequestHasEnded(String request) throws Exception {
    CountDownLatch arrived = new CountDownLatch(1);
    CountDownLatch mayEnd = new CountDownLatch(1);
    Set<String> namespaces = Set.of("demo");
    try (OperatorMetrics metrics = new OperatorMetrics("1.2.3");
        KubernetesClient client = server.client();
        GrpcStoreAdmin store = new GrpcStoreAdmin(MemberDeadlines.IN_CLUSTER);
        StoreClusterController controller =
            new StoreClusterController(
                client,
                Platform.UPSTREAM,
                store,
                ModelWorld.SETTINGS,
                Clock.systemUTC(),
                metrics)) {
      LeaderElection election =
          new LeaderElection(
              Optional.of(new RbacPermissions.Lease("demo", "lease")), "leader", metrics);
      Operator operator = new Operator(overrider -> Main.configure(overrider, client, election));
      controller.register(operator, namespaces);
      operator.start();
      server.before(
          request,
          () -> {
            arrived.countDown();
            Uninterruptibles.awaitUninterruptibly(mayEnd);
          });
      if (request.contains("storetasks")) {
        election.whenElected(() -> controller.watchTasks(namespaces));
      } else {
        server.clusters().add("even", "\"spec\":{\"replicas\":4,\"storage\":{\"size\":\"1Gi\"}}");
      }
      arrived.await();

      Thread stopping =
          Thread.ofPlatform().start(new GracefulShutdown(operator, controller, election)::stop);
      try {
        assertThat(stopping.join(Duration.ofSeconds(1))).as("the shutdown has ended").isFalse();
        assertThat(lease.holders()).containsExactly("leader");
      } finally {
        mayEnd.countDown();
        stopping.join();
      }
      assertThat(lease.holders()).containsExactly("leader", RELEASED);
    }
  }

  private Replica start(String name) throws IOException {
    Path log = directory.resolve(name + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().clear();
    builder
        .environment()
        .putAll(
            Map.of(
                "KUBECONFIG",
                writeKubeconfig().toString(),
                OperatorSettings.POD_NAMESPACE,
                "demo",
                OperatorSettings.POD_NAME,
                name,
                OperatorSettings.WATCH_NAMESPACES,
                "demo",
                OperatorSettings.HEALTH_PORT,
                "0"));
    processes.add(builder.start());
    return new Replica(processes.getLast(), log);
  }

  private Path writeKubeconfig() throws IOException {
    return Files.writeString(
        directory.resolve("kubeconfig"),
        """
        current-context: test
        contexts: [{name: test, context: {cluster: test}}]
        clusters: [{name: test, cluster: {server: '%s'}}]
        """
            .formatted(server.url()));
  }

  private record Replica(Process process, Path logFile) {
    String log() throws IOException {
      return Files.readString(logFile);
    }

    void awaitLog(String... texts) throws IOException, InterruptedException {
      for (String text : texts) {
        while (!log().contains(text)) {
          assertThat(process.waitFor(Duration.ofMillis(50))).as("exited: %s", log()).isFalse();
        }
      }
    }

    /// Sends SIGTERM, and returns the exit code.
    int terminate() throws InterruptedException {
      process.destroy();
      return process.waitFor();
    }
  }
}
