package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.server.node.ToolSupport;
import org.junit.jupiter.api.Test;

class LostWritesTest {
  private final StandbyStatus.Builder primary = StandbyStatus.newBuilder().setIncarnation(1);
  private final StandbyStatus.Builder old = StandbyStatus.newBuilder().setIncarnation(2);

  private long lastCommonRevision() throws Conflict {
    return LostWrites.lastCommonRevision(primary.build(), old.build());
  }

  @Test
  void aClusterThatLostItsDemotionIsListedFromItsRecovery() throws Conflict {
    primary
        .getStateBuilder()
        .getPromotionBuilder()
        .setRevision(50)
        .getPredecessorBuilder()
        .setIncarnation(3);
    old.addEarlierIncarnationsBuilder().setIncarnation(3).setRevision(40);
    assertThatThrownBy(this::lastCommonRevision).hasMessageContaining("not fenced");

    old.getStateBuilder().setRole(Role.FENCED).setSuccessor(1);
    assertThat(lastCommonRevision()).isEqualTo(40);
  }

  @Test
  void aRebuiltClusterThatWasFencedByHandIsListedWhole() throws Conflict {
    old.getStateBuilder().setRole(Role.FENCED).setSuccessor(1);
    assertThat(lastCommonRevision()).isEqualTo(1);
  }

  @Test
  void revisionsThatRecoveriesSkippedHideNoChange() {
    long bump = ToolSupport.recoveryBump();
    old.addEarlierIncarnationsBuilder().setRevision(40);
    assertThat(LostWrites.onlySkipped(old.build(), 41, 40 + bump)).isTrue();
    assertThat(LostWrites.onlySkipped(old.build(), 40, 40 + bump)).as("a kept write").isFalse();
    assertThat(LostWrites.onlySkipped(old.build(), 41, 41 + bump)).as("a later write").isFalse();

    old.addEarlierIncarnationsBuilder().setRevision(40 + bump);
    assertThat(LostWrites.onlySkipped(old.build(), 41, 40 + 2 * bump)).isTrue();
  }

  @Test
  void theWrongClustersAreRefused() {
    old.getStateBuilder().setRole(Role.FENCED).setSuccessor(9);
    assertThatThrownBy(this::lastCommonRevision).hasMessageContaining("do not belong");
    primary.getStateBuilder().setRole(Role.FENCED);
    assertThatThrownBy(this::lastCommonRevision).hasMessageContaining("is not the primary");
  }
}
