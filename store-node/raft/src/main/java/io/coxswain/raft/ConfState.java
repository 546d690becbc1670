package io.coxswain.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// The cluster's voters and learners.
///
/// The state machine keeps a copy. It must apply each committed [Payload.Membership] with [#withChange],
/// and store the result with the applied index.
///
/// @param index the log index of the last change that took effect, or 0 if none has
/// @param voters the voters' IDs, in ascending unsigned order
/// @param learners the learners' IDs, in the same order
public record ConfState(long index, List<Long> voters, List<Long> learners) {
  public ConfState {
    Checks.requireNonNegative("index", index);
    voters = validateAndSort(voters);
    learners = validateAndSort(learners);
    for (Long learner : learners) {
      Checks.require(!voters.contains(learner), "a member is a voter or a learner", learner);
    }
  }

  /// An initial membership with only these voters.
  public static ConfState ofVoters(Long... voters) {
    return new ConfState(0, List.of(voters), List.of());
  }

  public boolean isVoter(long id) {
    return voters.contains(id);
  }

  public boolean isLearner(long id) {
    return learners.contains(id);
  }

  public boolean contains(long id) {
    return isVoter(id) || isLearner(id);
  }

  /// Returns the membership after `change` commits at `index`. Every member ignores an invalid
  /// change, such as adding an existing member, or removing an unknown member or the last voter.
  public ConfState withChange(ConfChange change, long index) {
    // A log begins with the entries that add the initial members. A member that starts empty and
    // has not applied those entries does not know the membership. It must ignore later changes,
    // because applying one to an empty membership could make it the only voter.
    boolean membershipKnown = !voters.isEmpty() || index == 1;
    if (!membershipKnown || !allows(change)) {
      return this;
    }
    Long member = change.memberId();
    List<Long> nextVoters = new ArrayList<>(voters);
    List<Long> nextLearners = new ArrayList<>(learners);
    switch (change.kind()) {
      case ADD_VOTER -> {
        nextLearners.remove(member);
        nextVoters.add(member);
      }
      case ADD_LEARNER -> nextLearners.add(member);
      case REMOVE -> {
        nextLearners.remove(member);
        nextVoters.remove(member);
      }
      case UPDATE -> {}
    }
    return new ConfState(index, nextVoters, nextLearners);
  }

  /// Whether `change` is valid for this membership.
  public boolean allows(ConfChange change) {
    long member = change.memberId();
    return switch (change.kind()) {
      case ADD_VOTER -> !isVoter(member);
      case ADD_LEARNER -> !contains(member);
      case REMOVE -> isLearner(member) || (isVoter(member) && voters.size() > 1);
      case UPDATE -> contains(member);
    };
  }

  private static List<Long> validateAndSort(List<Long> ids) {
    TreeSet<Long> sorted = new TreeSet<>(Long::compareUnsigned);
    for (Long id : ids) {
      MemberId.requireValid("member id", id);
      Checks.require(sorted.add(id), "a member is listed once", id);
    }
    return List.copyOf(sorted);
  }
}
