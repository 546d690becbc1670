package io.coxswain.operator.standby;

import io.coxswain.api.standby.BootstrapVerdict;
import java.util.List;
import java.util.function.LongConsumer;

/// Runs the tests of the operator's rules for a pair as mutation tests. The seed chooses the test.
public final class PairRules implements LongConsumer {
  @Override
  public void accept(long seed) {
    List<Runnable> tests =
        List.of(
            new BootstrapGateTest()::remoteDataStopsANewPrimaryUntilItLeavesThePair,
            () ->
                new BootstrapGateTest()
                    .aStartWithoutAResponseNeedsTheUserAndIsReported(
                        BootstrapVerdict.REMOTE_SILENT, "east"),
            () ->
                new PromotionTest().aDifferenceIsReportedAndNeedsConsent("users: []", "lacks shop"),
            new PromotionTest()::anInheritedUserStaysUntilItIsListedAndRemoved,
            () ->
                new PromotionTest()
                    .onlyForceAndUnfenceAskToUnfence("force: true", "force-uid-of-t0"),
            new PairConditionsTest()::aStandbyWithAnotherProvidedPasswordIsNotReadyToTakeOver,
            new PairConditionsTest()::theFeatureLevelWaitsForTheOtherCluster);
    tests.get(Math.floorMod(seed, tests.size())).run();
  }
}
