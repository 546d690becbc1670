package io.coxswain.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.view.AuxiliaryView;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.SpecFields;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecentReadsTest {
  private static final ClusterNames CONFIG = new ClusterNames("demo", "config");

  private static final long MILLIS_MAX = 1000;

  private final RecentReads reads = new RecentReads();

  private static StoreClusterView version(String version) {
    UntypedStoreCluster cluster = new UntypedStoreCluster();
    cluster.setMetadata(new ObjectMetaBuilder().withUid("1").withResourceVersion(version).build());
    return StoreClusterView.of(cluster, StoreClusterStatus.UNWRITTEN);
  }

  private static RecentReads.Found found() {
    return new RecentReads.Found(
        version("1"),
        new OwnedObjects(
            Optional.empty(),
            Optional.empty(),
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            List.of(),
            Map.of(),
            CertificateSources.NONE,
            Map.of(),
            Optional.empty(),
            AuxiliaryView.NONE,
            Optional.empty(),
            SpecFields.NONE));
  }

  private void read() {
    long turn = reads.beginRead(CONFIG, 0);
    assertThat(reads.get(CONFIG, 0)).as("while it is being read").isEmpty();
    reads.completeRead(CONFIG, turn, found());
    assertThat(reads.get(CONFIG, 0)).as("before anybody said for how long").isEmpty();
    reads.setTtl(CONFIG, MILLIS_MAX);
    assertThat(reads.get(CONFIG, 0)).isPresent();
  }

  @Test
  void theyServeUntilAWatchTellsOfAChange() {
    read();
    reads.invalidate(CONFIG);
    assertThat(reads.get(CONFIG, 0)).isEmpty();
    read();
    reads.invalidateIfStale(CONFIG, "1");
    assertThat(reads.get(CONFIG, 0)).isPresent();
    reads.invalidateIfStale(CONFIG, "2");
    assertThat(reads.get(CONFIG, 0)).isEmpty();
  }

  @Test
  void aChangeWhileReadingMakesThemWorthless() {
    long turn = reads.beginRead(CONFIG, 0);
    reads.invalidate(CONFIG);
    reads.completeRead(CONFIG, turn, found());
    reads.setTtl(CONFIG, MILLIS_MAX);
    assertThat(reads.get(CONFIG, 0)).isEmpty();
  }

  @Test
  void theyServeForAsLongAsWasSaid() {
    read();
    assertThat(reads.get(CONFIG, MILLIS_MAX - 1)).isPresent();
    assertThat(reads.get(CONFIG, MILLIS_MAX)).isEmpty();
    reads.setTtl(CONFIG, MILLIS_MAX + 1);
    assertThat(reads.get(CONFIG, MILLIS_MAX)).isPresent();
    reads.setTtl(CONFIG, 0);
    assertThat(reads.get(CONFIG, 0)).isEmpty();
  }

  @Test
  void theStatusThatTheOperatorWritesIsNoChange() {
    read();
    reads.onStatusWritten(CONFIG, version("2"));
    reads.invalidateIfStale(CONFIG, "2");
    assertThat(reads.get(CONFIG, 0).orElseThrow().cluster().resourceVersion()).isEqualTo("2");
  }
}
