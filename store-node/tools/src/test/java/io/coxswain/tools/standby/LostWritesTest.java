package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.standby.StandbyState.Role;
import io.coxswain.api.standby.StandbyStatus;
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
  void theWrongClustersAreRefused() {
    old.getStateBuilder().setRole(Role.FENCED).setSuccessor(9);
    assertThatThrownBy(this::lastCommonRevision).hasMessageContaining("do not belong");
    primary.getStateBuilder().setRole(Role.FENCED);
    assertThatThrownBy(this::lastCommonRevision).hasMessageContaining("is not the primary");
  }
}
