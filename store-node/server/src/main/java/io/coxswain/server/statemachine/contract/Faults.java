package io.coxswain.server.statemachine.contract;

import io.coxswain.api.error.WireError;
import io.coxswain.api.text.SafeText;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.statemachine.watch.TooManyWatchCommands;
import io.coxswain.server.storage.mvcc.KvReads.RevisionCompacted;
import io.coxswain.server.storage.mvcc.KvReads.RevisionInFuture;
import io.coxswain.server.storage.mvcc.RangeScan.StateReplaced;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.UncheckedIOException;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts exceptions to the gRPC status that a client receives. All such conversions belong here.
public final class Faults {
  private static final Logger LOG = LoggerFactory.getLogger(Faults.class);
  private static final int DESCRIPTION_CHARS_MAX = 1024;

  private static final String DAMAGED =
      "this member's state store is damaged where the request reads it; try another member";

  private Faults() {}

  /// Returns the status for a failed call. An unexpected exception is a bug: it is logged and, as
  /// in etcd, returned as UNKNOWN with its message.
  public static Status toStatus(Throwable failure) {
    return sanitize(statusOf(Causes.unwrap(failure)));
  }

  /// Returns the status with its description reduced to one line of limited length, because a
  /// description may quote the client's request.
  public static Status sanitize(Status status) {
    String text = status.getDescription();
    return text == null
        ? status
        : status.withDescription(SafeText.line(text, DESCRIPTION_CHARS_MAX));
  }

  private static Status statusOf(Throwable cause) {
    return switch (cause) {
      case RequestFailed rejected -> rejected.status();
      case RevisionCompacted _ -> WireError.COMPACTED.status();
      case RevisionInFuture _ -> WireError.FUTURE_REV.status();
      case StateReplaced replaced -> Status.UNAVAILABLE.withDescription(replaced.getMessage());
      case StatusRuntimeException status -> status.getStatus();
      case TooManyWatchCommands overloaded ->
          Status.RESOURCE_EXHAUSTED.withDescription(overloaded.getMessage());
      case CancellationException _ -> WireError.CANCELED.status();
      case UncheckedIOException failed when StateStore.Damaged.findIn(failed).isPresent() ->
          Status.DATA_LOSS.withDescription(DAMAGED);
      default -> {
        logUnexpected(cause);
        yield Status.UNKNOWN.withDescription(String.valueOf(cause.getMessage()));
      }
    };
  }

  /// Logs an unexpected exception with its stack trace. Call it directly if no status can be sent.
  public static void logUnexpected(Throwable cause) {
    LOG.error("a client request failed unexpectedly; this is a bug in the store", cause);
  }
}
