package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.standby.BootstrapVerdict;
import io.coxswain.api.standby.Obstacle;
import io.coxswain.server.statemachine.apply.LoggedState;
import io.coxswain.server.statemachine.contract.ClusterRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TakeoverCheckTest {
  private final List<String> printed = new ArrayList<>();
  private UnreliableCluster east;
  private UnreliableCluster west;

  @BeforeEach
  void pair(@TempDir Path first, @TempDir Path second) throws IOException {
    east = new UnreliableCluster(new LoggedState(first, 1));
    west = new UnreliableCluster(new LoggedState(second, 2));
    west.state.follow(east.state);
  }

  @AfterEach
  void close() throws IOException {
    east.state.close();
    west.state.close();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNRECOGNIZED")
  void anObstacleShowsInBothSitesAndStopsOnlyAPlannedPromotion(Obstacle.Kind kind)
      throws IOException {
    Promoter promoter = new Promoter(west.pairedWith(east), printed::add);
    promoter.dryRun();

    cause(kind);

    assertThat(obstacles(new PairMonitor(east.pairedWith(west)))).containsExactly(kind);
    assertThat(obstacles(new PairMonitor(west.pairedWith(east)))).containsExactly(kind);
    assertThatThrownBy(promoter::dryRun).hasMessageContaining("Nothing was changed");
    assertThatThrownBy(promoter::switchOver).isInstanceOf(IOException.class);
    assertThat(east.state.role()).isEqualTo(ClusterRole.PRIMARY);
    promoter.forcePromotion(1000, false);
    assertThat(west.state.role()).isEqualTo(ClusterRole.PRIMARY);
  }

  private void cause(Obstacle.Kind kind) throws IOException {
    switch (kind) {
      case UNREACHABLE, UNRECOGNIZED ->
          east.disturbance =
              () -> {
                throw new IOException("connection refused");
              };
      case PAIR_STATE -> {
        east.state.flush();
        east.state.recoverAs(3);
      }
      case BEHIND -> east.firstIndex = 100;
      case ALARM -> RandomClient.setAlarm(west.state, AlarmType.CORRUPT, true);
      case CAPACITY -> {
        east.member.getSpaceBuilder().setUsedBytes(100);
        west.member.getSpaceBuilder().getSettingsBuilder().setQuotaBytes(100);
      }
      case REQUEST_LIMITS -> {
        east.limits.setMaxTxnOps(256);
        west.limits.setMaxTxnOps(128);
      }
      case FEATURE_LEVEL -> {
        east.member.getIdentityBuilder().setClusterFeatureLevel(3);
        west.member.getIdentityBuilder().setFeatureLevel(2);
      }
    }
  }

  @Test
  void thePrimarysSiteNoticesAStandbyThatDoesNotAdvance() throws IOException {
    PairMonitor monitor = new PairMonitor(east.pairedWith(west));
    east.state.put("a", "1");

    assertThat(obstacles(monitor)).isEmpty();
    assertThat(obstacles(monitor)).containsExactly(Obstacle.Kind.BEHIND);
    new Replicator(west.pairedWith(east), Optional.empty()).step();
    assertThat(obstacles(monitor)).isEmpty();
  }

  @Test
  void aForcedPromotionWarnsOfAnAlarm() throws IOException {
    cause(Obstacle.Kind.ALARM);

    new Promoter(west.pairedWith(east), printed::add).forcePromotion(1000, false);

    assertThat(printed).anyMatch(line -> line.startsWith("WARNING") && line.contains("CORRUPT"));
  }

  @Test
  void theBootstrapVerdictNeedsNoLocalCluster() throws IOException {
    cause(Obstacle.Kind.UNREACHABLE);
    PairMonitor monitor = new PairMonitor(east.pairedWith(west));

    monitor.step();

    assertThat(monitor.report().getBootstrap()).isEqualTo(BootstrapVerdict.REMOTE_HAS_DATA);
  }

  private static List<Obstacle.Kind> obstacles(PairMonitor monitor) throws IOException {
    monitor.step();
    return monitor.report().getTakeover().getObstaclesList().stream()
        .map(Obstacle::getKind)
        .toList();
  }
}
