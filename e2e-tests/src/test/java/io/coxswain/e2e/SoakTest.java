package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `e2e-tests/soak` runs it, and describes its settings.
@EndToEnd("A production setup survives hours of faults that overlap with routine work.")
class SoakTest {
  private static final String DELETE_SECRETS =
      "kubectl delete storebackups --all && kubectl delete secret s3 backup-key --ignore-not-found";

  private final long seed = setting("SEED", Instant.now().getEpochSecond());
  private final int firstRound = (int) setting("FIRST_ROUND", 1);
  private final Duration duration = Duration.ofMinutes(setting("MINUTES", 120));
  private final KubernetesClient kubernetes = TestBed.connect();
  private final ResourceTrend trend = new ResourceTrend();

  private static long setting(String name, long byDefault) {
    String value = System.getenv("COXSWAIN_SOAK_" + name);
    return value == null ? byDefault : Long.parseLong(value);
  }

  @BeforeEach
  void prepare() {
    assertThat(kubernetes.nodes().list().getItems())
        .as("start the test cluster with COXSWAIN_TESTBED_NODES=3")
        .hasSize(3);
    TestBed.type(DELETE_SECRETS);
    TestBed.type(
        "kubectl create secret generic s3 --from-literal=AWS_ACCESS_KEY_ID=my-id"
            + " --from-literal=AWS_SECRET_ACCESS_KEY=my-secret");
    TestBed.type(
        "kubectl create secret generic backup-key --from-literal=key=$(openssl rand -base64 32)");
    Commands.run(TestBed.script("disks"), "mount", "4G").ok();
  }

  @AfterEach
  void cleanUp() {
    try (kubernetes) {
      TestBed.type(DELETE_SECRETS);
      Commands.run(TestBed.script("disks"), "unmount").ok();
    }
  }

  @Test
  void survives(@TempDir Path directory) throws IOException {
    Reporter.say("To repeat this run: e2e-tests/soak --seed %d --first-round %d", seed, firstRound);
    Path bucket = Files.createDirectory(directory.resolve("bucket"));
    try (Tutorial tutorial = new Tutorial("control-plane");
        S3Server s3 = new S3Server(kubernetes, bucket);
        StoreUnderTest store =
            StoreUnderTest.toCome(kubernetes, TestBed.NAMESPACE, SoakCluster.NAME)) {
      SoakCluster cluster = new SoakCluster(store);
      cluster.create(s3, SoakRound.draw(seed, firstRound).work());
      List<String> members =
          IntStream.range(0, 3)
              .mapToObj(i -> "%1$s-%2$d.%1$s-peers".formatted(SoakCluster.NAME, i))
              .toList();
      List<String> service = List.of(SoakCluster.NAME + "-client");
      try (SoakControlPlane controlPlane = new SoakControlPlane(tutorial);
          SoakApplication direct =
              new SoakApplication(kubernetes, directory, "certified", members);
          SoakApplication proxied =
              new SoakApplication(kubernetes, directory, "password", service)) {
        runRounds(
            new Setup(
                cluster,
                new SoakFaults(store, s3),
                List.of(direct, proxied),
                controlPlane,
                new RestoreCheck(kubernetes, store, s3),
                new ResourceSampler(kubernetes, bucket, trend)));
      }
    }
  }

  private void runRounds(Setup setup) throws IOException {
    Instant end = Instant.now().plus(duration);
    int number = firstRound;
    setup.audit();
    do {
      setup.run(SoakRound.draw(seed, number++));
    } while (Instant.now().isBefore(end));
    Reporter.say(
        "%d rounds passed. Resources after each, of which those with %d samples are checked:",
        number - firstRound, ResourceTrend.SAMPLES_MIN);
    trend.all().forEach(series -> Reporter.say("  %s", series));
    assertThat(trend.growing()).as("resources that keep growing").isEmpty();
  }

  private record Setup(
      SoakCluster cluster,
      SoakFaults faults,
      List<SoakApplication> applications,
      SoakControlPlane controlPlane,
      RestoreCheck restore,
      ResourceSampler resources) {

    void run(SoakRound round) throws IOException {
      Reporter.sayTimed("%s", round);
      CompletableFuture<Void> ended = faults.start(round.injections());
      try {
        cluster.perform(round.work());
      } finally {
        ended.join();
      }
      cluster.awaitReady();
      Reporter.sayTimed("the cluster is Ready");
      audit();
      // The status can be older than the end of the last fault.
      long revision = restore.run(Objects.requireNonNull(cluster.awaitReady().clusterId()));
      Reporter.sayTimed("the members and a restored copy agree at revision %d", revision);
      resources.sample();
      applications.forEach(SoakApplication::report);
      controlPlane.report();
    }

    void audit() throws IOException {
      for (SoakApplication application : applications) {
        application.audit();
      }
      controlPlane.audit();
    }
  }
}
