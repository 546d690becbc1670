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
    long turn = reads.begin(CONFIG, 0);
    assertThat(reads.of(CONFIG, 0)).as("while it is being read").isEmpty();
    reads.end(CONFIG, turn, found());
    assertThat(reads.of(CONFIG, 0)).as("before anybody said for how long").isEmpty();
    reads.keep(CONFIG, MILLIS_MAX);
    assertThat(reads.of(CONFIG, 0)).isPresent();
  }

  @Test
  void theyServeUntilAWatchTellsOfAChange() {
    read();
    reads.changed(CONFIG);
    assertThat(reads.of(CONFIG, 0)).isEmpty();
    read();
    reads.seen(CONFIG, "1");
    assertThat(reads.of(CONFIG, 0)).isPresent();
    reads.seen(CONFIG, "2");
    assertThat(reads.of(CONFIG, 0)).isEmpty();
  }

  @Test
  void aChangeWhileReadingMakesThemWorthless() {
    long turn = reads.begin(CONFIG, 0);
    reads.changed(CONFIG);
    reads.end(CONFIG, turn, found());
    reads.keep(CONFIG, MILLIS_MAX);
    assertThat(reads.of(CONFIG, 0)).isEmpty();
  }

  @Test
  void theyServeForAsLongAsWasSaid() {
    read();
    assertThat(reads.of(CONFIG, MILLIS_MAX - 1)).isPresent();
    assertThat(reads.of(CONFIG, MILLIS_MAX)).isEmpty();
    reads.keep(CONFIG, MILLIS_MAX + 1);
    assertThat(reads.of(CONFIG, MILLIS_MAX)).isPresent();
    reads.keep(CONFIG, 0);
    assertThat(reads.of(CONFIG, 0)).isEmpty();
  }

  @Test
  void theStatusThatTheOperatorWritesIsNoChange() {
    read();
    reads.written(CONFIG, version("2"));
    reads.seen(CONFIG, "2");
    assertThat(reads.of(CONFIG, 0).orElseThrow().cluster().resourceVersion()).isEqualTo("2");
  }
}
