package io.coxswain.server.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coxswain.server.frontend.gateway.http.HttpReply;
import io.coxswain.server.statemachine.contract.Faults;
import io.coxswain.server.statemachine.watch.TooManyWatchCommands;
import io.coxswain.server.storage.mvcc.RangeScan;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

class FaultsTest {
  @Test
  void whoAsksForMoreWatchesThanItReadsAnswersIsRefusedAndNotTakenForABug() {
    assertThat(Faults.toStatus(new TooManyWatchCommands()).getCode())
        .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
  }

  @Test
  void whoseRangeIsEndedByASnapshotIsToldToAskAgain() {
    RangeScan scan = new RangeScan(() -> null, () -> {});
    scan.close();
    assertThat(Faults.toStatus(catchThrowable(scan::next)).getCode())
        .isEqualTo(Status.Code.UNAVAILABLE);
  }

  @Test
  void anErrorThatQuotesTheRequestIsOneBoundedLine() {
    Status quoting = Status.INVALID_ARGUMENT.withDescription("a\nb\233" + "c".repeat(50_000));

    assertThat(Faults.toStatus(quoting.asRuntimeException()).getDescription())
        .startsWith("a\\nb\\u009bc")
        .hasSize(1024);
    assertThat(HttpReply.errorBody(quoting)).doesNotContain("\233").hasSizeLessThan(1100);
  }
}
