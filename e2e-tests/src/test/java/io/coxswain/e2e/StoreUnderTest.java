package io.coxswain.e2e;

import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StandbyStatus.Role;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One StoreCluster of a story: created, looked at, deleted with its volumes at the end.
final class StoreUnderTest implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(6);

  /// A `spec.pod` without warm-up and the optimizing compiler, for many pods on one machine.
  static final String LOW_CPU_POD =
      "pod: {env: [{name: COXSWAIN_STORE_WARM_UP, value: \"off\"}, {name: COXSWAIN_STORE_JAVA_OPTS,"
          + " value: \"-XX:TieredStopAtLevel=1\"}]}";

  private static final int CLIENT_PORT = 2379;

  private final KubernetesClient kubernetes;
  private final String namespace;
  private final String name;

  /// Refers to a StoreCluster without creating or deleting anything.
  StoreUnderTest(KubernetesClient kubernetes, String namespace, String name) {
    this.kubernetes = kubernetes;
    this.namespace = namespace;
    this.name = name;
  }

  /// Creates it from YAML; `%s` in the text becomes the name.
  static StoreUnderTest create(
      KubernetesClient kubernetes, String namespace, String name, String spec) {
    StoreUnderTest store = toCome(kubernetes, namespace, name);
    store.createAgain(spec);
    return store;
  }

  /// One that the story creates by itself.
  static StoreUnderTest toCome(KubernetesClient kubernetes, String namespace, String name) {
    StoreUnderTest store = new StoreUnderTest(kubernetes, namespace, name);
    store.removeLeftovers();
    return store;
  }

  /// Waits until a condition has this reason, and answers its message.
  String awaitReason(String type, String reason) {
    return condition(
            await(
                type + " " + reason,
                status ->
                    condition(status, type)
                        .filter(found -> found.reason().equals(reason))
                        .isPresent()),
            type)
        .orElseThrow()
        .message();
  }

  /// Creates it once more, after it was deleted by hand.
  void createAgain(String spec) {
    kubernetes.resource(manifest(namespace, name, spec)).create();
  }

  /// A StoreCluster as YAML; `spec` is the body below `spec:`. It gets `plaintext: true` unless it
  /// has that field or `tls`.
  static String manifest(String namespace, String name, String spec) {
    boolean chosen = spec.lines().anyMatch(line -> line.matches("(tls|plaintext):.*"));
    return """
    apiVersion: coxswain.dev/v1alpha1
    kind: StoreCluster
    metadata:
      namespace: %s
      name: %s
    spec:
    %s
    """
        .formatted(namespace, name, (chosen ? spec : "plaintext: true\n" + spec).indent(2));
  }

  Resource<StoreCluster> resource() {
    return kubernetes.resources(StoreCluster.class).inNamespace(namespace).withName(name);
  }

  /// What status says now; empty before the operator's first word.
  Optional<StoreClusterStatus> status() {
    return Optional.ofNullable(resource().get())
        .map(StoreCluster::getStatus)
        .filter(status -> status.conditions() != null);
  }

  /// Waits until status is as wanted.
  StoreClusterStatus await(String what, Predicate<StoreClusterStatus> enough) {
    return await(what, PATIENCE, enough);
  }

  StoreClusterStatus await(String what, Duration patience, Predicate<StoreClusterStatus> enough) {
    return Await.until(
            name + ": " + what,
            patience,
            this::status,
            status -> status.isPresent() && enough.test(status.get()))
        .orElseThrow();
  }

  /// Waits for a settled cluster: available, all wanted voters, nothing in flight.
  StoreClusterStatus awaitSettled(int voters) {
    return await(
        "available and settled with %d voters".formatted(voters),
        status ->
            is(status, "Available", "True")
                && is(status, "Progressing", "False")
                && Integer.valueOf(voters).equals(status.votingMembers())
                && (voters + "/" + voters).equals(status.ready())
                && status.leader() != null);
  }

  /// Waits until both clusters of a pair have their roles, are Ready, and replicate.
  static void awaitPair(StoreUnderTest primary, StoreUnderTest standby) {
    primary.awaitHealthyIn(Role.PRIMARY);
    standby.awaitHealthyIn(Role.STANDBY);
  }

  private void awaitHealthyIn(Role role) {
    await(
        "a healthy " + role,
        status ->
            status.standby() != null
                && status.standby().role() == role
                && is(status, "Ready", "True")
                && is(status, "ReplicationHealthy", "True"));
  }

  /// Whether a condition has this status.
  static boolean is(StoreClusterStatus status, String type, String wanted) {
    return condition(status, type).map(c -> c.status().equals(wanted)).orElse(false);
  }

  static Optional<Condition> condition(StoreClusterStatus status, String type) {
    List<Condition> conditions = status.conditions();
    return conditions == null
        ? Optional.empty()
        : conditions.stream().filter(condition -> condition.type().equals(type)).findFirst();
  }

  /// Confirms the bootstrap, as a status that waits for it asks.
  void startAnyway() {
    patch(
        "{\"metadata\":{\"annotations\":{\"coxswain.dev/start-anyway\":\"%s\"}}}"
            .formatted(resource().get().getMetadata().getUid()));
  }

  /// Changes the spec by a JSON merge patch.
  void patch(String json) {
    resource()
        .patch(
            io.fabric8.kubernetes.client.dsl.base.PatchContext.of(
                io.fabric8.kubernetes.client.dsl.base.PatchType.JSON_MERGE),
            json);
  }

  Pod pod(String podName) {
    Pod pod = kubernetes.pods().inNamespace(namespace).withName(podName).get();
    if (pod == null) {
      throw new AssertionError("there is no pod " + podName);
    }
    return pod;
  }

  /// The running pods of the cluster, by the selector that status names.
  List<Pod> pods() {
    String selector = status().map(StoreClusterStatus::selector).orElseThrow();
    return kubernetes
        .pods()
        .inNamespace(namespace)
        .withLabelSelector(selector == null ? "" : selector)
        .list()
        .getItems();
  }

  /// The UIDs of its pods, sorted.
  List<String> podUids() {
    return pods().stream().map(pod -> pod.getMetadata().getUid()).sorted().toList();
  }

  /// The memory limit of each running pod.
  List<Quantity> memoryLimits() {
    return pods().stream()
        .map(pod ->
            pod.getSpec().getContainers().getFirst().getResources().getLimits().get("memory"))
        .toList();
  }

  /// Ends a member's process at once, by SIGKILL; its container is started again in the same pod.
  void crash(String podName) {
    Commands.run(TestBed.script("crash"), namespace, podName).ok();
  }

  /// Deletes a member's pod without a grace period.
  void delete(String podName) {
    kubernetes.pods().inNamespace(namespace).withName(podName).withGracePeriod(0).delete();
  }

  /// `host:port` of every running member.
  List<String> endpoints() {
    return pods().stream()
        .map(pod -> pod.getStatus().getPodIP())
        .filter(ip -> ip != null && !ip.isEmpty())
        .map(ip -> (ip.contains(":") ? "[%s]" : "%s").formatted(ip) + ":" + CLIENT_PORT)
        .toList();
  }

  /// Runs the real etcdctl against all members.
  Commands.Answer etcdctl(String... arguments) {
    return Commands.run(etcdctlCommand(arguments));
  }

  /// How the real etcdctl is called against all members.
  List<String> etcdctlCommand(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(TestBed.etcdctl());
    command.add("--endpoints=" + String.join(",", endpoints()));
    command.addAll(List.of(arguments));
    return command;
  }

  /// Everything a person would look at after a failure.
  String describe() {
    String pods =
        pods().stream()
            .map(pod -> pod.getMetadata().getName() + " " + pod.getStatus().getPhase())
            .collect(Collectors.joining(", "));
    return "%s: status %s; pods %s".formatted(name, status(), pods);
  }

  @Override
  public void close() {
    Evidence.gather(kubernetes, namespace, name);
    removeLeftovers();
  }

  /// Deletes it with its volumes and Secrets.
  void removeLeftovers() {
    resource().delete();
    Await.until("deletion of " + name, PATIENCE, this::leftPods, List::isEmpty);
    kubernetes
        .persistentVolumeClaims()
        .inNamespace(namespace)
        .resources()
        .filter(claim -> claim.item().getMetadata().getName().startsWith("data-" + name + "-"))
        .forEach(Resource::delete);
    kubernetes
        .secrets()
        .inNamespace(namespace)
        .withLabel("coxswain.dev/cluster", name)
        .resources()
        .forEach(Resource::delete);
    Await.until("deletion of the volumes of " + name, PATIENCE, this::volumes, List::isEmpty);
  }

  /// The names of its members' volumes.
  List<String> volumes() {
    return claims().map(claim -> claim.getMetadata().getName()).sorted().toList();
  }

  /// The UIDs of its members' PVCs.
  List<String> claimUids() {
    return claims().map(claim -> claim.getMetadata().getUid()).sorted().toList();
  }

  /// The sizes of its members' bound volumes.
  List<Quantity> capacities() {
    return claims().flatMap(claim -> claim.getStatus().getCapacity().values().stream()).toList();
  }

  private Stream<PersistentVolumeClaim> claims() {
    return kubernetes.persistentVolumeClaims().inNamespace(namespace).list().getItems().stream()
        .filter(claim -> claim.getMetadata().getName().startsWith("data-" + name + "-"));
  }

  private List<String> leftPods() {
    return kubernetes.pods().inNamespace(namespace).list().getItems().stream()
        .map(pod -> pod.getMetadata().getName())
        .filter(pod -> pod.startsWith(name + "-"))
        .toList();
  }
}
