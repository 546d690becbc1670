package io.coxswain.operator.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.standby.BootstrapVerdict;
import io.coxswain.api.standby.PairState;
import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.crd.v1alpha1.StandbyStatus.Role;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.SecretView;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapGateTest {
  private final PairScenario pair = new PairScenario();
  private final ModelCluster cluster = pair.cluster;

  @Test
  void remoteDataStopsANewPrimaryUntilItLeavesThePair() {
    pair.observe(
        PairScenario.report(PairState.UNKNOWN).setBootstrap(BootstrapVerdict.REMOTE_HAS_DATA));
    pair.observe(ReplicatorReport.newBuilder().setBootstrap(BootstrapVerdict.REMOTE_SILENT));
    pair.after(Duration.ofHours(1));
    assertThat(pair.condition("Stalled")).startsWith("True RemoteHasData");
    assertThat(cluster.pods).isEmpty();

    cluster.helpers.standby = null;
    assertThat(pair.world.settle()).isTrue();
  }

  @Test
  void aReplicatorThatDoesNotStartIsAwaitedForThreeMinutes() {
    cluster.sources = new CertificateSources(Map.of("east", new SecretView(Map.of())), Map.of());
    pair.observe(ReplicatorReport.newBuilder());
    pair.after(Duration.ofSeconds(145));
    assertThat(cluster.helpers.deployed).startsWith("standby", "run");
    assertThat(cluster.pods).isEmpty();

    pair.after(Duration.ofSeconds(20));
    assertThat(pair.condition("Ready")).startsWith("True BootstrapUnchecked");
  }

  @ParameterizedTest
  @CsvSource({"NOT_ASKED, other", "REMOTE_SILENT, east"})
  void aStartWithoutAResponseNeedsTheUserAndIsReported(BootstrapVerdict verdict, String secret) {
    cluster.helpers.startsAnyway = false;
    cluster.sources = new CertificateSources(Map.of(secret, new SecretView(Map.of())), Map.of());
    pair.observe(ReplicatorReport.newBuilder().setBootstrap(verdict));
    pair.run();
    assertThat(pair.condition("Stalled"))
        .startsWith("True RemoteNotChecked")
        .endsWith("coxswain.dev/start-anyway=" + cluster.uid);
    pair.after(Duration.ofHours(1));
    assertThat(cluster.pods).isEmpty();

    cluster.helpers.startsAnyway = true;
    pair.run();
    assertThat(pair.condition("Ready")).startsWith("True BootstrapUnchecked");
    pair.observe(PairScenario.report(PairState.TWO_PRIMARIES));
    assertThat(pair.condition("ReplicationHealthy")).startsWith("False TwoPrimaries");
  }

  @Test
  void aLateResponseOfAnEmptyClusterIsEnough() {
    cluster.helpers.startsAnyway = false;
    pair.observe(ReplicatorReport.newBuilder().setBootstrap(BootstrapVerdict.REMOTE_SILENT));
    pair.run();
    assertThat(cluster.pods).isEmpty();

    pair.observe(ReplicatorReport.newBuilder().setBootstrap(BootstrapVerdict.REMOTE_EMPTY));
    pair.run();
    assertThat(cluster.pods).isNotEmpty();
  }

  @Test
  void aDeletedStatefulSetIsRecreated() {
    pair.start(Role.PRIMARY);
    pair.observe(
        PairScenario.report(PairState.FOLLOWING).setBootstrap(BootstrapVerdict.REMOTE_HAS_DATA));
    assertThat(
            BootstrapGate.check(
                ModelViews.of(cluster).withStatefulSet(Optional.empty()).withPods(new TreeMap<>())))
        .isEmpty();
  }
}
