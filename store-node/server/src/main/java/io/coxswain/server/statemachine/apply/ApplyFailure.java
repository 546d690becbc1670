package io.coxswain.server.statemachine.apply;

import io.coxswain.raft.Bytes;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import java.io.UncheckedIOException;
import java.util.Locale;

/// Builds the fatal error for an entry that cannot be applied. Every member is likely to fail at
/// the same entry, so the message names the entry and points to the recovery procedure.
public final class ApplyFailure {
  private ApplyFailure() {}

  /// Wraps a failure as `APPLY_FAILED`. A `StoreFault` or a local I/O error is returned unchanged,
  /// because it does not show that the entry is at fault.
  static RuntimeException of(Entry entry, Throwable failure) {
    if (failure instanceof StoreFault || failure instanceof UncheckedIOException) {
      return (RuntimeException) failure;
    }
    // The operator parses this message and shows it in the status. The failure's own message is
    // left out, because it may contain a key.
    return new StoreFault(
        FaultCode.APPLY_FAILED,
        failureSummary(entry),
        "applying it raised " + failure.getClass().getSimpleName(),
        "Keep the data directory, and follow docs/runbooks/apply-failed.md.",
        failure);
  }

  /// Returns the fault for an entry that has crashed the process twice. The operator shows only 400
  /// characters of the message.
  public static StoreFault outOfMemory(Entry entry) {
    return new StoreFault(
        FaultCode.APPLY_FAILED,
        failureSummary(entry),
        "the member stopped twice while applying it, the second time with no other work, most"
            + " likely for lack of memory",
        "Raise the memory limit first: every start tries the entry again. Keep the data"
            + " directory, and follow docs/runbooks/apply-failed.md.");
  }

  private static String failureSummary(Entry entry) {
    return "Raft log entry %d of term %d (%s) cannot be applied"
        .formatted(entry.index(), entry.term(), entryKindName(entry));
  }

  private static String entryKindName(Entry entry) {
    return switch (entry.payload()) {
      case Payload.Empty _ -> "empty";
      case Payload.Command(Bytes bytes) ->
          Request.decode(bytes, entry.index()).command().kind().name().toLowerCase(Locale.ROOT);
      case Payload.Membership _ -> "membership change";
      case Payload.Retiming _ -> "timing change";
    };
  }
}
