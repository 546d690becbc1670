package io.coxswain.raft;

import static io.coxswain.raft.LoneMember.MILLISECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Counts the peer messages of puts and reads, and checks that saving messages makes no request wait.
class MessageCountTest {
  private static final long DELAY_MAX = 2 * MILLISECOND;

  /// For the mutation tests. The seed picks the size of the cluster.
  public static final class Door implements LongConsumer {
    @Override
    public void accept(long seed) {
      int voters = seed % 2 == 0 ? 3 : 5;
      MessageCountTest test = new MessageCountTest();
      test.aPutAmongOthersCostsTwoMessagesPerFollower(voters);
      test.aSparsePutIsAnnouncedAtOnceWithoutAcknowledgement(voters);
      test.followersLearnOfTheLastPutWithinTwoMilliseconds(voters);
      test.aPutThroughAFollowerDoesNotWait(voters);
      test.aReadThroughAFollowerDoesNotWait(voters);
      test.aMembershipChangeIsAnnouncedAtOnce(voters);
      test.aSilentFollowerDelaysOneReadByTwoMillisecondsAtMost(voters);
      test.aFollowersRequestIsNoQuorumInALargerCluster(5);
    }
  }

  private static CountingCluster busy(int voters) {
    CountingCluster cluster = new CountingCluster(voters);
    for (int i = 0; i < 10; i++) {
      cluster.put(1);
    }
    assertThat(cluster.member(2).commit())
        .as("a delayed commit index")
        .isEqualTo(cluster.member(1).commit() - 1);
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aPutAmongOthersCostsTwoMessagesPerFollower(int voters) {
    CountingCluster cluster = busy(voters);
    for (int i = 0; i < 50; i++) {
      assertThat(cluster.pass(MILLISECOND) + cluster.put(1))
          .as("messages per put")
          .isEqualTo(2 * (voters - 1));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aSparsePutIsAnnouncedAtOnceWithoutAcknowledgement(int voters) {
    CountingCluster cluster = busy(voters);
    for (int i = 0; i < 6; i++) {
      cluster.put(1);
      cluster.pass(5 * MILLISECOND);
    }
    assertThat(cluster.put(1)).as("messages per sparse put").isEqualTo(3 * (voters - 1));
    assertThat(cluster.member(2).applied()).isEqualTo(cluster.member(1).applied());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void followersLearnOfTheLastPutWithinTwoMilliseconds(int voters) {
    CountingCluster cluster = busy(voters);
    assertThat(cluster.pass(DELAY_MAX)).as("commit notices").isEqualTo(voters - 1);
    assertThat(cluster.member(2).applied()).isEqualTo(cluster.member(1).applied());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aPutThroughAFollowerDoesNotWait(int voters) {
    CountingCluster cluster = busy(voters);
    assertThat(cluster.put(2)).as("messages per forwarded put").isEqualTo(2 * (voters - 1) + 2);
    assertThat(cluster.member(2).applied()).isEqualTo(cluster.member(1).applied());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aReadThroughAFollowerDoesNotWait(int voters) {
    CountingCluster cluster = busy(voters);
    cluster.read(2, 7);
    long commit = cluster.member(1).commit();
    assertThat(cluster.member(2).reads()).containsExactly(new Ready.ReadState(7, commit));
    assertThat(cluster.member(2).commit()).as("the reader's commit index").isEqualTo(commit);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aMembershipChangeIsAnnouncedAtOnce(int voters) {
    CountingCluster cluster = busy(voters);
    cluster.step(
        1, new Input.ProposeConfChange(new ConfChange(ConfChange.Kind.REMOVE, 3, Bytes.EMPTY)));
    for (int id = 1; id <= voters; id++) {
      assertThat(cluster.member(id).node.status().conf().isVoter(3))
          .as("a removed member is a voter")
          .isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void readsInARowAskAQuorumAndHeartbeatsStillReachEverybody(int voters) {
    CountingCluster cluster = new CountingCluster(voters);
    assertThat(cluster.read(1, 1)).isEqualTo(2 * (voters - 1));
    for (int id = 2; id <= 100; id++) {
      assertThat(cluster.pass(MILLISECOND) + cluster.read(1, id)).isEqualTo(voters - 1);
    }
    assertThat(cluster.member(1).reads()).hasSize(100);
    assertThat(cluster.pass(MILLISECOND)).isEqualTo(2 * (voters - 1));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aSilentFollowerDelaysOneReadByTwoMillisecondsAtMost(int voters) {
    CountingCluster cluster = new CountingCluster(voters);
    cluster.read(1, 1);
    cluster.silence(2);
    cluster.read(1, 2);
    assertThat(cluster.member(1).reads()).hasSize(1);
    cluster.pass(DELAY_MAX);
    assertThat(cluster.member(1).reads()).as("reads past a silent follower").hasSize(2);
    cluster.read(1, 3);
    assertThat(cluster.member(1).reads()).hasSize(3);
  }

  @Test
  void aReadThroughOneOfThreeVotersCostsTwoMessages() {
    assertThat(new CountingCluster(3).read(2, 1)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5})
  void aFollowersRequestIsNoQuorumInALargerCluster(int voters) {
    requireNoAnswer(LoneMember.of(voters).elected(), 2);
  }

  @Test
  void aLearnersRequestConfirmsNothing() {
    LoneMember leader = LoneMember.of(3).elected();
    leader.step(
        new Input.ProposeConfChange(new ConfChange(ConfChange.Kind.ADD_LEARNER, 4, Bytes.EMPTY)));
    leader.acknowledge(2, leader.lastIndex());
    assertThat(leader.node.status().conf().isLearner(4)).isTrue();
    requireNoAnswer(leader, 4);
  }

  @Test
  void aNewLeaderAnswersNoFollowerBeforeItsFirstCommit() {
    requireNoAnswer(LoneMember.of(3).becomeLeader(), 2);
  }

  private static void requireNoAnswer(LoneMember leader, long from) {
    leader.receive(new Message.ReadRequest(from, 1, leader.term(), 7));
    assertThat(leader.takeSent(Message.ReadReply.class)).as("unconfirmed reads").isEmpty();
  }
}
