package io.coxswain.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// In whole members, an ineligible voter also lengthens its own timer, which hides a wrong rank.
class SuccessionTest {
  /// For the mutation tests. The seed picks the voter.
  public static final class Door implements LongConsumer {
    @Override
    public void accept(long seed) {
      new SuccessionTest().heartbeatsRankAnIneligibleVoterLast(2 + Math.floorMod(seed, 4));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4, 5})
  void heartbeatsRankAnIneligibleVoterLast(long ineligible) {
    CountingCluster cluster = new CountingCluster(5);
    long sick = ineligible == 2 ? 3 : 2;
    cluster.step(1, new Input.RankLast(List.of(ineligible), List.of(sick)));

    cluster.member(1).pass(LoneMember.TIMING.heartbeatNanos());

    List<Long> succession =
        cluster.member(1).takeSent().stream()
            .filter(Message.Heartbeat.class::isInstance)
            .map(Message.Heartbeat.class::cast)
            .sorted(Comparator.comparingInt(Message.Heartbeat::rank))
            .map(Message::to)
            .toList();
    assertThat(succession).as("the order of succession").hasSize(4).endsWith(ineligible, sick);
  }
}
