package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.cluster.SimulatedHost;
import java.util.List;
import org.junit.jupiter.api.Test;

class BestConnectedLeaderTest {

  @Test
  void tuningKeepsASlowLeaderWhileOnlyItReachesBothFollowers() {
    TunedCluster three = new TunedCluster(1);
    SimulatedHost leader = three.leader();
    List<SimulatedHost> followers = three.followers();
    PartialFault.LINK_CUT.inject(three.cluster.network(), followers.getLast(), followers);
    Runnable pause =
        () -> {
          TunedCluster.pause(leader, 400);
          three.seconds(3);
        };

    for (int i = 0; i < 15; i++) {
      pause.run();
    }
    assertThat(three.leader()).isSameAs(leader);
    assertThat(three.assessment().getUnfitIdsList()).containsExactly(three.leading().memberId());

    three.cluster.network().heal();
    pause.run();
    pause.run();
    assertThat(three.leader()).isNotSameAs(leader);
  }
}
