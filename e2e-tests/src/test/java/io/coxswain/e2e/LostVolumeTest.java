package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.ReplacementStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.history.RegisterHistory;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd("The operator replaces a member whose volume was deleted.")
class LostVolumeTest {
  private static final String NAME = "lostvolume";
  private static final String VICTIM = NAME + "-1";

  @Test
  void aFreshMemberTakesItsPlace() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, NAME, "replicas: 3\nstorage: {size: 1Gi}")) {
      String before = memberId(store.awaitSettled(3));
      try (Load load = Load.start(2, store::endpoints)) {
        TestBed.type("kubectl delete pvc data-%s --wait=false".formatted(VICTIM));
        TestBed.type("kubectl delete pod " + VICTIM);
        StoreClusterStatus after =
            store.await(
                "another member in its place",
                status ->
                    status.lastReplacement() != null
                        && status.operation() == null
                        && "3/3".equals(status.ready())
                        && Integer.valueOf(3).equals(status.votingMembers()));
        assertThat(after.lastReplacement())
            .extracting(ReplacementStatus::member, ReplacementStatus::code)
            .containsExactly(VICTIM, "DATA_MISSING");
        assertThat(memberId(after)).isNotEqualTo(before);

        RegisterHistory history = load.stop();
        assertThat(history.violations()).as(store::describe).isEmpty();
        assertThat(history.acknowledgedWrites()).isPositive();
      }
    }
  }

  @Test
  void theOnlyMemberMovesOffADeletedPvcBeforeItRestarts() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, NAME, "replicas: 1\nstorage: {size: 1Gi}")) {
      store.awaitSettled(1);
      store.etcdctl("put", "kept", "yes").ok();
      TestBed.type("kubectl delete pvc data-%s-0 --wait=false".formatted(NAME));
      store.awaitReason("VolumesReady", "VolumeTerminating");

      TestBed.type("kubectl annotate stc %s coxswain.dev/restart=now".formatted(NAME));
      TestBed.type("kubectl wait stc/%s --for=condition=VolumesReady --timeout=3m".formatted(NAME));
      store.await(
          "one member on a new PVC",
          status -> status.operation() == null && StoreUnderTest.is(status, "Ready", "True"));
      assertThat(store.etcdctl("get", "kept", "--print-value-only").ok().strip()).isEqualTo("yes");
    }
  }

  /// The runbook's case: the cluster has no quorum, and the deleted PVC holds the last copy of the data.
  @Test
  void theRunbookKeepsTheVolumeOfADeletedPvc(@TempDir Path directory) {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, "config", "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      store.etcdctl("put", "kept", "yes").ok();
      String readVolume = "kubectl get pvc data-config-0 -o jsonpath='{.spec.volumeName}'";
      String volume = TestBed.type(readVolume).strip();
      TestBed.type("kubectl delete pvc data-config-0 data-config-1 data-config-2 --wait=false");
      TestBed.type("kubectl delete pod config-1 config-2");
      store.awaitReason("Available", "QuorumLost");

      // One shell, because the steps share a variable and a file.
      List<String> steps = Runbook.commands("docs/runbooks/pvc-deleted.md", "## Keep the volume");
      TestBed.type("set -e; cd '%s'%n%s".formatted(directory, String.join("\n", steps)));
      TestBed.type("kubectl coxswain recover config --yes");

      store.awaitSettled(3);
      assertThat(TestBed.type(readVolume).strip()).isEqualTo(volume);
      assertThat(store.etcdctl("get", "kept", "--print-value-only").ok().strip()).isEqualTo("yes");
      kubernetes.resources(StoreTask.class).inNamespace(TestBed.NAMESPACE).delete();
    }
  }

  private static String memberId(StoreClusterStatus status) {
    return Objects.requireNonNullElse(status.members(), List.<MemberStatus>of()).stream()
        .filter(member -> member.name().equals(VICTIM))
        .map(member -> String.valueOf(member.memberId()))
        .findFirst()
        .orElseThrow();
  }
}
