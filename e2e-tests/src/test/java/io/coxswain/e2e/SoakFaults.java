package io.coxswain.e2e;

import static java.util.concurrent.CompletableFuture.delayedExecutor;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.e2e.SoakRound.Fault;
import io.coxswain.e2e.SoakRound.Injection;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Injects the faults of a [SoakRound] into the local test cluster.
record SoakFaults(StoreUnderTest store, S3Server s3) {
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
  private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

  /// Completes when all faults have ended. Each hits the pod and node that its member has now.
  CompletableFuture<Void> start(List<Injection> injections) {
    StoreClusterStatus status = store.awaitSettled(3);
    return CompletableFuture.allOf(
        injections.stream()
            .map(injection -> start(injection, status))
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> start(Injection injection, StoreClusterStatus status) {
    String pod =
        injection.member() == SoakRound.LEADER
            ? Objects.requireNonNull(Objects.requireNonNull(status.leader()).name())
            : SoakCluster.NAME + "-" + injection.member();
    String node = store.pod(pod).getSpec().getNodeName();
    return CompletableFuture.supplyAsync(
            () -> {
              Reporter.sayTimed("%s starts (%s on %s)", injection.fault(), pod, node);
              return inject(injection.fault(), pod, node);
            },
            delayedExecutor(injection.offsetSeconds(), SECONDS, THREADS))
        .thenAcceptAsync(
            fault -> {
              try (fault) {
                Reporter.sayTimed("%s ends", injection.fault());
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            },
            delayedExecutor(injection.durationSeconds(), SECONDS, THREADS));
  }

  /// Returns what ends the fault.
  private Closeable inject(Fault fault, String pod, String node) {
    String link = TestBed.script("enter") + " control ip link set " + node;
    return switch (fault) {
      case VOLUME_LOST -> once("kubectl delete --wait=false pvc/data-%1$s pod/%1$s".formatted(pod));
      case NODE_LOST ->
          between(
              "%s down && kubectl taint --overwrite node %s %s=nodeshutdown:NoExecute"
                  .formatted(link, node, OUT_OF_SERVICE),
              "%s up && kubectl taint node %s %s-".formatted(link, node, OUT_OF_SERVICE));
      case POD_DELETED -> once("kubectl delete --wait=false pod " + pod);
      case POD_CRASHED ->
          once("%s %s %s".formatted(TestBed.script("crash"), TestBed.NAMESPACE, pod));
      case NODE_DRAINED -> {
        // The PodDisruptionBudget can rightly block the drain while another fault lasts.
        var _ = TestBed.kubectl("drain", node, "--delete-emptydir-data", "--timeout=60s");
        yield () -> TestBed.type("kubectl uncordon " + node);
      }
      case OPERATOR_CRASHED ->
          once(
              "%1$s %2$s $(kubectl -n %2$s get pods -o jsonpath='{.items[0].metadata.name}')"
                  .formatted(TestBed.script("crash"), TestBed.OPERATOR_NAMESPACE));
      case NODE_DISCONNECTED -> between(link + " down", link + " up");
      case PEER_LINKS_CUT -> script("links", "cut " + node.replace("node", ""), "reconnect");
      case SLOW_DISK -> Affliction.onceRunning(pod, "disk")::close;
      case FULL_DISK -> script("disks", "fill " + node, "free " + node);
      case PAUSES -> Affliction.onceRunning(pod, "pauses")::close;
      case S3_OUTAGE -> {
        s3.stop();
        yield s3::start;
      }
      case API_OUTAGE -> script("api-outage", "start", "end");
    };
  }

  private static Closeable once(String command) {
    TestBed.type(command);
    return () -> {};
  }

  private static Closeable between(String start, String end) {
    TestBed.type(start);
    return () -> TestBed.type(end);
  }

  private static Closeable script(String name, String start, String end) {
    return between(TestBed.script(name) + " " + start, TestBed.script(name) + " " + end);
  }
}
