package io.coxswain.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.grpc.ManagedChannel;
import java.util.List;
import java.util.UUID;

/// One site of a cluster that has the user `app`. Its namespace has the site's name.
///
/// @param cluster the name of the site's StoreCluster
record Site(KubernetesClient kubernetes, String name, String cluster) {
  StoreUnderTest store() {
    return new StoreUnderTest(kubernetes, name, cluster);
  }

  /// Connects to a member of this site as the user `app`.
  ManagedChannel connect(String endpoint) {
    return ClientCertificate.of(kubernetes, name, cluster, cluster + "-user-app").connect(endpoint);
  }

  /// Starts a writer and a reader that use only this site's members.
  Load startLoad() {
    return Load.start(1, store()::endpoints, this::connect);
  }

  /// Waits until the current spec is Ready, and the site reaches all of the cluster's `members`.
  StoreClusterStatus awaitHealthy(int members) {
    Long generation = requireNonNull(store().resource().get()).getMetadata().getGeneration();
    return store()
        .await(
            "Ready, with %d members in all sites".formatted(members),
            status ->
                generation.equals(status.observedGeneration())
                    && StoreUnderTest.is(status, "Ready", "True")
                    && StoreUnderTest.is(status, "SitesHealthy", "True")
                    && members(status).size() == members);
  }

  /// Whether the status, which may be another site's, names a leader in this site.
  boolean leads(StoreClusterStatus status) {
    String leader = status.leader() == null ? null : status.leader().name();
    return members(status).stream()
        .anyMatch(member -> member.name().equals(leader) && name.equals(member.site()));
  }

  /// The members of all sites.
  static List<SitesStatus.Member> members(StoreClusterStatus status) {
    return status.sites() == null ? List.of() : status.sites().knownMembers();
  }

  /// Runs a StoreTask that must end in the `expected` phase, and returns its message.
  String run(String operation, Phase expected) {
    Resource<StoreTask> task =
        Tasks.of(
            kubernetes,
            name,
            "task-" + UUID.randomUUID(),
            "cluster: %s, clusterId: '%s', %s"
                .formatted(cluster, store().status().orElseThrow().clusterId(), operation));
    StoreTaskStatus status = Tasks.carryOut(task);
    Reporter.say(
        "%s in %s: %s: %s",
        operation, name, String.valueOf(status.phase()), String.valueOf(status.message()));
    assertThat(status.phase()).as(status.message()).isEqualTo(expected);
    return String.valueOf(status.message());
  }

  /// Saves the status, Events and logs for the report of a failure.
  void gatherEvidence() {
    Evidence.gather(kubernetes, name, cluster);
  }
}
