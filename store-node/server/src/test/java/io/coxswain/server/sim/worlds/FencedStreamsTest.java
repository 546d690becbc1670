package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.standby.StandbyChange;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/// A fenced cluster has a leader, but its watchers must move to the new primary.
public class FencedStreamsTest {
  /// For the mutation tests.
  public static final class Door implements LongConsumer {
    @Override
    public void accept(long seed) {
      TunedCluster tuned = new TunedCluster(seed);
      tuned.seconds(5);
      List<Long> before = streamEndings(tuned);
      tuned.seconds(5);
      assertThat(streamEndings(tuned)).isEqualTo(before);

      long incarnation = tuned.leading().state().appliedMetadata().features().incarnation();
      StandbyChange.Builder fence = StandbyChange.newBuilder();
      fence.getFenceBuilder().setTarget(incarnation).setSuccessor(incarnation + 2);
      tuned.cluster.await(
          "the fence",
          tuned.leading().requests().propose(RequestKind.STANDBY, fence.build())::isDone);
      tuned.seconds(5);

      assertThat(streamEndings(tuned))
          .as("the ended streams")
          .zipSatisfy(before, (now, earlier) -> assertThat(now).isGreaterThan(earlier));
    }
  }

  @Test
  void everyMemberEndsTheStreamsThatRequireALeader() {
    new Door().accept(1);
  }

  private static List<Long> streamEndings(TunedCluster tuned) {
    return tuned.cluster.hosts().stream()
        .map(host -> host.life().orElseThrow().streamEndings())
        .toList();
  }
}
