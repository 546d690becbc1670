package io.coxswain.server.statemachine.apply;

import static io.coxswain.server.statemachine.apply.StateWorld.deleteOp;
import static io.coxswain.server.statemachine.apply.StateWorld.putOf;
import static io.coxswain.server.statemachine.apply.StateWorld.putOp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.ImportedChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ImportGateTest {
  static List<InternalRaftRequest.Builder> invalid() {
    return List.of(
        txn(List.of(StateWorld.invalidRangeOp())),
        txn(List.of(nested(3, StateWorld.invalidRangeOp()))),
        txn(List.of(nested(200, putOp("a", "1")))),
        InternalRaftRequest.newBuilder().setPut(putOf("", "1")),
        InternalRaftRequest.newBuilder().setDeleteRange(DeleteRangeRequest.getDefaultInstance()));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("invalid")
  void aChangeThatNoClientCouldSendIsRejected(InternalRaftRequest.Builder change) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ImportGate.validateAndTruncate(importing(change)))
        .withMessageStartingWith("etcd entry 42 is not a valid request: etcdserver: ");
  }

  @Test
  void ourLimitsDoNotApplyToWhatEtcdHasAccepted(@TempDir Path directory) throws IOException {
    InternalRaftRequest.Builder change =
        txn(List.of(putOp("a", "1"), deleteOp("a", ""), nested(128, putOp("b", "2"))));
    change.getTxnBuilder().addAllCompare(Collections.nCopies(500, StateWorld.valueIs("a", "")));
    try (StateWorld world = new StateWorld(directory)) {
      world.beginImport();
      world.done(
          request -> request.setCoxswainImport(ImportGate.validateAndTruncate(importing(change))));
      assertThat(world.contents()).containsExactly("b=2");
    }
  }

  private static RequestOp nested(int levels, RequestOp operation) {
    return levels == 0
        ? operation
        : RequestOp.newBuilder()
            .setRequestTxn(TxnRequest.newBuilder().addSuccess(nested(levels - 1, operation)))
            .build();
  }

  private static InternalRaftRequest.Builder txn(List<RequestOp> operations) {
    return InternalRaftRequest.newBuilder()
        .setTxn(TxnRequest.newBuilder().addAllFailure(operations).addAllSuccess(operations));
  }

  private static ImportRequest importing(InternalRaftRequest.Builder change) {
    return ImportRequest.newBuilder()
        .setSequence(1)
        .addChanges(
            ImportedChange.newBuilder().setIndex(42).setRequest(change.build().toByteString()))
        .build();
  }
}
