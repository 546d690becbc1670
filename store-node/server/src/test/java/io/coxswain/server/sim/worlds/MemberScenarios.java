package io.coxswain.server.sim.worlds;

import io.coxswain.server.cluster.consensus.ConsensusLoopTest;
import io.coxswain.server.cluster.consensus.RequestIdsTest;
import io.coxswain.server.node.ApplyListenerTest;
import io.coxswain.server.statemachine.lease.CheckpointsTest;
import io.coxswain.server.statemachine.lease.LessorTest;
import io.coxswain.server.storage.wal.LogWriterTest;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Runs directed tests, the fastest first, for the mutants that the random member simulation rarely detects. Ignores the seed.
@SuppressWarnings("JUnitMethodInvoked")
public final class MemberScenarios implements LongConsumer {
  @Override
  public void accept(long seed) {
    new ApplyListenerTest().aMemberStopsWhenItAppliesItsOwnRemoval();
    new LessorTest().aRenewalIsAnsweredAfterARoundAndCountsFromWhenItWasAsked();
    new LessorTest().aRenewalThatComesTooLateIsAnsweredWhenTheLeaseIsGone();
    new CheckpointsTest().aNewLeaderClearsACheckpointThatItMayNotHaveApplied();
    new ConsensusLoopTest().anFsyncDoesNotReleaseTheVoteOfALaterBatch();
    new ConsensusLoopTest().whatADeposedLeaderWantsIsNotPassedOnToTheNext();
    runLogWriterTest();
    runRequestIdsTest();
    new LeasesOnAStalledLeaderTest().aRenewalThatWaitsForItsGrantDoesNotHoldUpTheStream("wal");
    new LeasesOnAStalledLeaderTest().theExpiryOfARevokedLeaseSparesANewLeaseWithItsId("wal");
    new SingleMemberGuardTest().itStopsBeforeItServesAnybody();
    new SingleMemberGuardTest().cutOffItFoundsAgainAndStopsAtTheFirstCall();
    new FeatureLevelTest()
        .anUpgradedClusterKeepsItsLevelUntilEveryMemberAndLearnerSupportsTheRaise();
    new TuningTest().theElectionTimeoutStopsAtThePolicysMaximum();
    runDamagedLeaderTest(DamagedLeaderTest::itHandsTheLeadToWhoCanHelp);
    runDamagedLeaderTest(DamagedLeaderTest::itKeepsTheLeadIfTheReceiversDiskIsAtFault);
  }

  private static void runLogWriterTest() {
    LogWriterTest test = new LogWriterTest();
    try {
      test.open();
      test.theTermVoteAndCommitIndexReachTheWal();
    } catch (Exception failure) {
      throw new AssertionError(failure);
    }
  }

  private static void runRequestIdsTest() {
    try {
      new RequestIdsTest().noIdRepeatsAfterAPowerLoss();
    } catch (IOException failure) {
      throw new AssertionError(failure);
    }
  }

  private static void runDamagedLeaderTest(Consumer<DamagedLeaderTest> method) {
    DamagedLeaderTest test = new DamagedLeaderTest();
    try {
      method.accept(test);
    } finally {
      test.close();
    }
  }
}
