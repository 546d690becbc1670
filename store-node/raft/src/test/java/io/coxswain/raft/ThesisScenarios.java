package io.coxswain.raft;

import java.util.function.LongConsumer;

/// Runs directed tests for the mutants that the random Raft simulation rarely detects. Ignores the seed.
public final class ThesisScenarios implements LongConsumer {
  @Override
  @SuppressWarnings("JUnitMethodInvoked")
  public void accept(long seed) {
    new ThesisChapter3Test().rejectsAppendsOfAnEarlierTerm();
    new ThesisChapter3Test().ignoresVotesOfAnEarlierTerm();
    new ThesisChapter4Test().aLearnerIgnoresTimeoutNow();
    new ThesisChapter4Test().theRemovedVoterOfTwoNeverHasTheLongerLog(2);
    new ThesisChapter4Test().aRemovedLeaderThatTheQuorumNeedsTransfersLeadership();
    new ThesisChapter3Test().ignoresTimeoutNowWhileInstallingASnapshot();
  }
}
