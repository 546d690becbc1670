package io.coxswain.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One test for each section that the core implements of chapter 4 of Ongaro's thesis: changes of the membership. The founders' log of
/// three members ends at `(1, 3)`, that of five at `(1, 5)`.
class ThesisChapter4Test {
  private static final long ELECTION = LoneMember.TIMING.electionNanos();

  @Test
  @DisplayName("4.1: one member at a time, and the next change only when the last has committed")
  void changesOneMemberAtATime() {
    LoneMember leader = LoneMember.of(3).elected();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.ADD_VOTER, 4)));
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.ADD_VOTER, 5)));
    assertThat(leader.proposals())
        .containsExactly(
            new ProposalResult.Accepted(2, 5, 1),
            new ProposalResult.Refused(ProposalResult.Reason.PENDING_CONF_CHANGE));
    assertThat(leader.node.status().conf().voters()).hasSize(3);

    leader.acknowledge(2, 5);
    assertThat(leader.node.status().conf())
        .isEqualTo(new ConfState(5, List.of(1L, 2L, 3L, 4L), List.of()));

    // Of four voters three are a quorum now.
    leader.propose("a");
    leader.acknowledge(2, 6);
    assertThat(leader.commit()).isEqualTo(5);
    leader.acknowledge(4, 6);
    assertThat(leader.commit()).isEqualTo(6);
  }

  @Test
  @DisplayName("4.1, as corrected in 2015: no change before an entry of the own term has committed")
  void changesOnlyAfterItsOwnTermHasBegun() {
    LoneMember leader = LoneMember.of(3).becomeLeader();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.ADD_VOTER, 4)));
    leader.acknowledge(2, 4);
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.ADD_VOTER, 4)));

    assertThat(leader.proposals())
        .containsExactly(
            new ProposalResult.Refused(ProposalResult.Reason.NOT_READY),
            new ProposalResult.Accepted(2, 5, 1));
  }

  @Test
  @DisplayName("4.2.1: a new member catches up without a vote first")
  void learnersDontCount() {
    LoneMember leader = LoneMember.of(3).elected();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.ADD_LEARNER, 4)));
    leader.acknowledge(2, 5);
    leader.propose("a");
    leader.acknowledge(4, 6);
    assertThat(leader.commit()).isEqualTo(5);
    leader.acknowledge(3, 6);
    assertThat(leader.commit()).isEqualTo(6);
    assertThat(leader.node.status().progress().get(4L))
        .satisfies(progress -> assertThat(progress.learner()).isTrue());
  }

  @Test
  @DisplayName("4.2.1: a learner ignores a leader transfer")
  void aLearnerIgnoresTimeoutNow() {
    LoneMember learner = LoneMember.of(3);
    ConfState members = new ConfState(9, List.of(2L, 3L), List.of(1L));
    SnapshotMeta snapshot = new SnapshotMeta(9, 2, members, TimingHistory.of(LoneMember.TIMING));
    learner.receive(new Message.InstallSnapshot(2, 1, 2, snapshot)).install();
    assertThat(learner.node.status().conf()).isEqualTo(members);

    learner.receive(new Message.TimeoutNow(2, 1, 2));

    assertThat(learner.role()).as("a learner's role after TimeoutNow").isEqualTo(RoleKind.FOLLOWER);
  }

  @Test
  @DisplayName("4.2.2: a leader that is removed manages the cluster until the change commits")
  void aRemovedLeaderStepsDown() {
    LoneMember leader = LoneMember.of(3).elected();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.REMOVE, 1)));
    assertThat(leader.role()).isEqualTo(RoleKind.LEADER);
    leader.acknowledge(2, 5);

    assertThat(leader.role()).isEqualTo(RoleKind.FOLLOWER);
    assertThat(leader.takeSent(Message.Append.class))
        .filteredOn(append -> append.commit() == 5)
        .extracting(Message.Append::to)
        .contains(2L);
    leader.pass(100 * ELECTION);
    assertThat(leader.role()).isEqualTo(RoleKind.FOLLOWER);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @DisplayName("4.2.2: nothing follows the removal of one of two voters until it commits")
  void theRemovedVoterOfTwoNeverHasTheLongerLog(long removed) {
    LoneMember leader = LoneMember.of(2).elected();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.REMOVE, removed)));
    long removal = leader.lastIndex();

    leader.propose("a");

    assertThat(leader.proposals().getLast())
        .isEqualTo(new ProposalResult.Refused(ProposalResult.Reason.NOT_READY));
    assertThat(leader.lastIndex()).isEqualTo(removal);
  }

  @Test
  @DisplayName("4.2.2: the remaining voter of two accepts commands once it is alone")
  void theRemainingVoterAcceptsCommands() {
    LoneMember leader = LoneMember.of(2).elected();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.REMOVE, 2)));
    long removal = leader.lastIndex();
    leader.acknowledge(2, removal);

    leader.propose("a");

    assertThat(leader.commit()).isEqualTo(removal + 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  @DisplayName(
      "4.2.2: a leader reveals a commit that lowers the quorum only when it is on its disk")
  void theRemainingVoterSyncsTheCommitFirst(int voters) {
    LoneMember leader = LoneMember.of(voters).elected();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.REMOVE, 2)));
    long removal = leader.lastIndex();
    leader.takeSent();

    acknowledge(leader.holdDisk(), voters / 2, removal);

    assertThat(leader.commit()).isEqualTo(removal);
    assertThat(leader.takeSent()).isEmpty();
    assertThat(leader.applied()).noneMatch(entry -> entry.index() == removal);

    leader.sync();

    assertThat(leader.takeSent(Message.Append.class))
        .anyMatch(append -> append.to() == 2 && append.commit() == removal);
    assertThat(leader.applied().getLast().index()).isEqualTo(removal);
  }

  @Test
  @DisplayName("4.2.2: the leader of two voters lets the other one commit its removal")
  void theRemovedLeaderOfTwoTransfersLeadership() {
    LoneMember leader = LoneMember.of(2).elected();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.REMOVE, 1)));
    long removal = leader.lastIndex();

    leader.acknowledge(2, removal);

    assertThat(leader.commit()).isEqualTo(removal - 1);
    assertThat(leader.takeSent(Message.TimeoutNow.class))
        .extracting(Message.TimeoutNow::to)
        .containsExactly(2L);
  }

  @Test
  @DisplayName("4.2.2: a leader whose removal needs its own vote lets another voter commit it")
  void aRemovedLeaderThatTheQuorumNeedsTransfersLeadership() {
    LoneMember leader = LoneMember.of(4).elected();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.REMOVE, 1)));
    long removal = leader.lastIndex();

    acknowledge(leader, 2, removal);
    assertThat(leader.takeSent(Message.TimeoutNow.class)).isEmpty();
    leader.pass(LoneMember.TIMING.heartbeatNanos());
    acknowledge(leader, 2, removal);

    assertThat(leader.commit()).isEqualTo(removal - 1);
    assertThat(leader.takeSent(Message.TimeoutNow.class))
        .extracting(Message.TimeoutNow::to)
        .containsOnly(2L);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5})
  @DisplayName("4.2.2: a leader commits its removal if the other voters can elect a leader")
  void aRemovedLeaderThatTheQuorumDoesNotNeedCommits(int voters) {
    LoneMember leader = LoneMember.of(voters).elected();
    leader.step(new Input.ProposeConfChange(change(ConfChange.Kind.REMOVE, 1)));
    long removal = leader.lastIndex();

    acknowledge(leader, voters / 2 + 1, removal);

    assertThat(leader.commit()).isEqualTo(removal);
    assertThat(leader.role()).isEqualTo(RoleKind.FOLLOWER);
  }

  @Test
  @DisplayName("4.2.3: who hears a leader ignores requests for votes")
  void disruptiveMembersAreIgnored() {
    LoneMember follower = LoneMember.of(3);
    follower.receive(follower.heartbeat(2, 2, 3));
    follower.takeSent();

    follower.receive(new Message.Vote(3, 1, 9, 99, 8, ELECTION, false));
    assertThat(follower.takeSent()).isEmpty();
    assertThat(follower.term()).isEqualTo(2);

    follower.receive(new Message.Vote(3, 1, 9, 99, 8, ELECTION, true));
    assertThat(follower.takeSent()).containsExactly(new Message.VoteReply(1, 3, 9, true));
  }

  private static void acknowledge(LoneMember leader, int followers, long index) {
    for (long id = 2; id < 2 + followers; id++) {
      leader.acknowledge(id, index);
    }
  }

  private static ConfChange change(ConfChange.Kind kind, long member) {
    return new ConfChange(kind, member, Bytes.EMPTY);
  }
}
