package io.coxswain.server.statemachine.txn;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.ResponseOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.server.storage.mvcc.WriteTxn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A transaction whose branches have been chosen. A transaction is applied in three phases. First,
/// all comparisons, including nested ones, are evaluated on the initial state. Then the chosen
/// operations are validated. Finally they are executed, which cannot fail.
///
/// @param succeeded whether all comparisons were true
/// @param steps the operations of the chosen branch
public record TxnPlan(boolean succeeded, List<Step> steps) {
  private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

  /// An operation of the chosen branch.
  private sealed interface Step {
    record Operation(RequestOp request) implements Step {}

    record Nested(TxnPlan plan) implements Step {}
  }

  public static TxnPlan chooseBranches(WriteTxn before, TxnRequest request) {
    boolean succeeded =
        request.getCompareList().stream()
            .allMatch(compare -> Comparison.evaluate(before::visit, 0, compare));
    List<Step> steps = new ArrayList<>();
    for (RequestOp operation : succeeded ? request.getSuccessList() : request.getFailureList()) {
      steps.add(
          operation.hasRequestTxn()
              ? new Step.Nested(chooseBranches(before, operation.getRequestTxn()))
              : new Step.Operation(operation));
    }
    return new TxnPlan(succeeded, List.copyOf(steps));
  }

  /// Returns the error of the first invalid operation in execution order, or else empty.
  ///
  /// The check for overlapping keys, like etcd's, accepts a put that follows an open-ended deletion
  /// of its key. Such a put is rejected here if it sets `ignore_value` or `ignore_lease`, because
  /// the key is already deleted when the put runs.
  public Optional<WireError> validate(WriteTxn before, KeyOperations keys) {
    ByteString deletedFrom = null;
    for (RequestOp operation : operations().toList()) {
      Optional<WireError> error = validate(before, keys, operation);
      if (error.isPresent()) {
        return error;
      }
      PutRequest put = operation.getRequestPut();
      if ((put.getIgnoreValue() || put.getIgnoreLease())
          && isAtOrAfter(put.getKey(), deletedFrom)) {
        return Optional.of(WireError.KEY_NOT_FOUND);
      }
      DeleteRangeRequest delete = operation.getRequestDeleteRange();
      if (delete.getRangeEnd().equals(NO_END) && !isAtOrAfter(delete.getKey(), deletedFrom)) {
        deletedFrom = delete.getKey();
      }
    }
    return Optional.empty();
  }

  /// Whether `key` lies in the open-ended range that starts at `from`. A null `from` means no
  /// range.
  private static boolean isAtOrAfter(ByteString key, @Nullable ByteString from) {
    return from != null && ByteString.unsignedLexicographicalComparator().compare(key, from) >= 0;
  }

  /// Returns the chosen operations, including nested ones, in execution order.
  public Stream<RequestOp> operations() {
    return steps.stream()
        .flatMap(step ->
            switch (step) {
              case Step.Nested(TxnPlan plan) -> plan.operations();
              case Step.Operation(RequestOp request) -> Stream.of(request);
            });
  }

  /// Executes the plan. The caller sets the response header, once the final revision is known.
  ///
  /// @param responseBudget the budget for the data that is read
  public TxnResponse.Builder execute(
      WriteTxn txn, KeyOperations keys, TxnResponseBudget responseBudget) {
    TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(succeeded);
    for (Step step : steps) {
      response.addResponses(
          switch (step) {
            case Step.Nested(TxnPlan plan) ->
                ResponseOp.newBuilder()
                    .setResponseTxn(
                        // As in etcd, a nested transaction has an empty header.
                        plan.execute(txn, keys, responseBudget)
                            .setHeader(KeyOperations.headerAt(0)))
                    .build();
            case Step.Operation(RequestOp request) -> execute(txn, keys, request, responseBudget);
          });
    }
    return response;
  }

  private static Optional<WireError> validate(
      WriteTxn before, KeyOperations keys, RequestOp operation) {
    return switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> keys.validate(before, operation.getRequestRange());
      case REQUEST_PUT -> keys.validate(before, operation.getRequestPut());
      case REQUEST_DELETE_RANGE, REQUEST_TXN, REQUEST_NOT_SET -> Optional.empty();
    };
  }

  /// Copies a put's key and value, which otherwise share the byte array of the whole log entry.
  /// Without the copy, the value cache would retain the entire transaction but count only the put's
  /// size.
  private static PutRequest copyOf(PutRequest put) {
    return put.toBuilder()
        .setKey(ByteString.copyFrom(put.getKey().asReadOnlyByteBuffer()))
        .setValue(ByteString.copyFrom(put.getValue().asReadOnlyByteBuffer()))
        .build();
  }

  private static ResponseOp execute(
      WriteTxn txn, KeyOperations keys, RequestOp operation, TxnResponseBudget responseBudget) {
    ResponseOp.Builder response = ResponseOp.newBuilder();
    switch (operation.getRequestCase()) {
      case REQUEST_RANGE ->
          response.setResponseRange(keys.range(txn, operation.getRequestRange(), responseBudget));
      case REQUEST_PUT -> {
        var put = keys.put(txn, copyOf(operation.getRequestPut()), responseBudget);
        response.setResponsePut(put.setHeader(KeyOperations.headerAt(txn.revision())));
      }
      case REQUEST_DELETE_RANGE -> {
        var deleted = keys.deleteRange(txn, operation.getRequestDeleteRange(), responseBudget);
        response.setResponseDeleteRange(deleted.setHeader(KeyOperations.headerAt(txn.revision())));
      }
      case REQUEST_TXN -> throw new IllegalStateException("a nested transaction has its own plan");
      case REQUEST_NOT_SET -> {}
    }
    return response.build();
  }
}
