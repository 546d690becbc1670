package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
    "Volumes that are restored from snapshots of different moments come up with the newest data and"
        + " a higher revision.")
class RestoredNamespaceTest {
  private static final String SPEC =
      "replicas: 3\nstorage: {size: 1Gi, adoptExisting: true}\n" + StoreUnderTest.LOW_CPU_POD;

  @Test
  void theNewestSnapshotWins(@TempDir Path snapshots) {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store = StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, "back", SPEC)) {
      store.awaitSettled(3);
      List<Path> disks =
          store.volumes().stream()
              .sorted()
              .map(claim -> TestBed.dataDirectory(kubernetes, claim))
              .toList();
      for (int member = 0; member < disks.size(); member++) {
        store.etcdctl("put", "key", "before snapshot " + member).ok();
        // A linearizable read on every member proves that each has the write.
        store.etcdctl("endpoint", "health").ok();
        TestBed.type("cp -a %s %s/%d".formatted(disks.get(member), snapshots, member));
      }
      store.etcdctl("put", "key", "after the snapshots").ok();
      long seen = revision(store);

      store.resource().delete();
      TestBed.type("kubectl wait pod -l coxswain.dev/cluster=back --for=delete --timeout=3m");
      for (int member = 0; member < disks.size(); member++) {
        TestBed.type(
            "rm -r %1$s && cp -a %2$s/%3$d %1$s".formatted(disks.get(member), snapshots, member));
      }
      // A restored PVC has the annotations of the original, and another UID.
      TestBed.type(
          "kubectl annotate pvc -l coxswain.dev/cluster=back --overwrite"
              + " coxswain.dev/volume-uid=old");
      store.createAgain(SPEC);

      store.await("a ready cluster", status -> StoreUnderTest.is(status, "Ready", "True"));
      store.awaitSettled(3);
      assertThat(store.etcdctl("get", "key", "--print-value-only").ok().strip())
          .isEqualTo("before snapshot 2");
      assertThat(revision(store)).isGreaterThan(seen);
    }
  }

  private static long revision(StoreUnderTest store) {
    return Long.parseLong(
        store
            .etcdctl("get", "key", "--write-out=fields")
            .ok()
            .replaceFirst("(?s).*\"Revision\" : (\\d+).*", "$1"));
  }
}
