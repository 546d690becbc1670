package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The two Kubernetes clusters share no DNS, so the members reach each other through NodePorts.
@EndToEnd("A running cluster moves to a second Kubernetes cluster under load, and loses no write.")
class MovedToAnotherKubernetesTest {
  private static final int MEMBERS = 3;
  private static final String SPEC =
      """
      replicas: 3
      storage: {size: 1Gi}
      tls: {}
      auth: {users: [{name: app, permissions: [{prefix: load/}]}]}
      update: {minStableSeconds: 5}
      """;

  private final SecondKubernetes second = SecondKubernetes.unused();

  @BeforeEach
  @AfterEach
  void deleteNamespace() {
    TestBed.kubectl("delete", "namespace", "old", "--ignore-not-found").ok();
  }

  @Test
  void aClusterMovesUnderLoad() {
    try (second;
        KubernetesClient here = TestBed.connect();
        KubernetesClient there = second.start()) {
      Site source = new Site(here, "old", "config");
      Site target = new Site(there, "new", "config-new");
      try {
        move(source, target);
      } finally {
        source.gatherEvidence();
        target.gatherEvidence();
      }
    }
  }

  private void move(Site source, Site target) {
    String sourceUrl = expose(source);
    String targetUrl = expose(target);
    source.store().createAgain(SPEC + StoreUnderTest.LOW_CPU_POD);
    source.store().awaitReason("AuthReady", "AuthEnabled");
    StoreClusterStatus before = source.store().awaitSettled(MEMBERS);
    List<String> inTarget = new CopyOnWriteArrayList<>();
    try (Load load =
        Load.start(
            1,
            () -> inTarget.isEmpty() ? source.store().endpoints() : inTarget,
            member -> (inTarget.contains(member) ? target : source).connect(member))) {
      reportGap(load, "before the move");

      source
          .store()
          .patch(
              "{\"spec\":{\"site\":{\"name\":\"old\",\"peerURL\":\"%s\"}}}".formatted(sourceUrl));
      source.awaitHealthy(MEMBERS);
      reportGap(load, "while the cluster became a site");

      TestBed.type(
          "kubectl coxswain add-site config -n old --site new --peer-url '%s' --replicas %d --target-namespace new | sed 's/^spec:$/&\\n  %s/' | kubectl --kubeconfig '%s' apply -f -"
              .formatted(targetUrl, MEMBERS, StoreUnderTest.LOW_CPU_POD, second.kubeconfig()));
      target.awaitHealthy(2 * MEMBERS);
      // The clients stay on their old members until those are removed.
      inTarget.addAll(target.store().endpoints());
      reportGap(load, "while the new site joined");

      target.run("takeOwnership: {}", Phase.SUCCEEDED);
      source.store().patch("{\"spec\":{\"site\":{\"leave\":true}}}");
      target.awaitHealthy(MEMBERS);
      source
          .store()
          .await(
              "Ready without members",
              status ->
                  StoreUnderTest.is(status, "Ready", "True") && source.store().pods().isEmpty());
      source.store().removeLeftovers();
      target.run("giveUpSite: {site: old}", Phase.SUCCEEDED);
      reportGap(load, "while the old site left");

      assertThat(load.stop().violations()).isEmpty();
    }
    StoreClusterStatus after = target.awaitHealthy(MEMBERS);
    assertThat(Site.members(after)).allMatch(member -> target.name().equals(member.site()));
    assertThat(after.clusterId()).isNotNull().isEqualTo(before.clusterId());
  }

  /// Creates the site's namespace and a NodePort for each member, and returns its `site.peerURL`.
  private static String expose(Site site) {
    KubernetesClient kubernetes = site.kubernetes();
    kubernetes
        .resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(site.name()))
        .create();
    for (int ordinal = 0; ordinal < MEMBERS; ordinal++) {
      kubernetes
          .resource(
              """
              apiVersion: v1
              kind: Service
              metadata: {namespace: %1$s, name: %2$s-%3$d}
              spec:
                type: NodePort
                selector: {statefulset.kubernetes.io/pod-name: %2$s-%3$d}
                publishNotReadyAddresses: true
                ports: [{port: 2380, nodePort: 3238%3$d}]
              """
                  .formatted(site.name(), site.cluster(), ordinal))
          .create();
    }
    return "https://%s:3238{ordinal}".formatted(TestBed.nodeAddress(kubernetes));
  }

  private static void reportGap(Load load, String when) {
    load.awaitMoreWrites(200);
    Reporter.say("longest time without a write %s: %d ms", when, load.longestGap().toMillis());
    load.resetLongestGap();
  }
}
