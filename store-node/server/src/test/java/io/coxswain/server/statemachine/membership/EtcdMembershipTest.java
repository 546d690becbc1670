package io.coxswain.server.statemachine.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.raft.ConfChange;
import io.coxswain.raft.ConfState;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdMembershipTest {
  private static final MemberList LIST =
      new MemberList(10, List.of(member(1, false), member(2, false), member(3, true)), Set.of(9L));

  private static Member member(long id, boolean learner) {
    return new Member(id, "m" + id, List.of("http://m" + id), List.of(), learner);
  }

  private static ConfChange change(ConfChange.Kind kind, long id, String host, boolean promote) {
    boolean learner = kind == ConfChange.Kind.ADD_LEARNER;
    return new ConfChange(
        kind,
        id,
        new ConfigChangeContext(id, List.of("http://" + host), learner, "", promote, 0, 0)
            .encode());
  }

  @ParameterizedTest
  @CsvSource({
    "ADD_VOTER,   4, m4, false, true,  a new voter",
    "ADD_VOTER,   4, m2, false, false, another member's URL",
    "ADD_VOTER,   9, m9, false, false, a removed ID",
    "ADD_VOTER,   3, m4, false, false, a learner's ID without a promotion",
    "ADD_VOTER,   3, m3, true,  true,  a promotion",
    "ADD_VOTER,   4, m4, true,  false, the promotion of an unknown member",
    "ADD_LEARNER, 4, m4, false, false, too many learners",
    "UPDATE,      2, m2, false, true,  its own URL",
    "UPDATE,      2, m1, false, false, another member's URL",
    "REMOVE,      3, m3, false, true,  a member",
    "REMOVE,      4, m4, false, false, an unknown member",
  })
  void acceptsWhatEtcdAccepts(
      ConfChange.Kind kind, long id, String host, boolean promote, boolean accepted, String what) {
    assertThat(new EtcdMembership(LIST, 1).apply(change(kind, id, host, promote), 11))
        .as(what)
        .isEqualTo(accepted);
  }

  @Test
  void theWalCorrectsARemovedMemberAndAPromotedLearner() {
    MemberList corrected =
        EtcdMembership.correctMemberList(LIST, ConfState.ofVoters(1L, 3L), List.of());

    assertThat(corrected.members()).containsExactly(member(1, false), member(3, false));
  }

  @Test
  void aLearnerThatIsListedAsAVoterStaysALearner() {
    ConfState raft = new ConfState(0, List.of(1L), List.of(2L, 3L));

    assertThat(EtcdMembership.correctMemberList(LIST, raft, List.of()).members())
        .containsExactly(member(1, false), member(2, true), member(3, true));
  }

  @Test
  void changesAfterTheSnapshotCount() {
    List<ConfChange> changes =
        List.of(
            change(ConfChange.Kind.ADD_VOTER, 2, "m2", false),
            change(ConfChange.Kind.ADD_VOTER, 5, "m2", false),
            change(ConfChange.Kind.ADD_LEARNER, 3, "m3", false),
            change(ConfChange.Kind.REMOVE, 9, "m9", false));

    assertThat(EtcdMembership.correctMemberList(LIST, ConfState.ofVoters(1L, 9L), changes))
        .isEqualTo(LIST);
  }

  @Test
  void aMissingMemberIsAnError() {
    assertThatThrownBy(
            () -> EtcdMembership.correctMemberList(LIST, ConfState.ofVoters(1L, 7L), List.of()))
        .hasMessageContaining("does not list the member 7");
  }
}
