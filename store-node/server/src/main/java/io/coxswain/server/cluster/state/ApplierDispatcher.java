package io.coxswain.server.cluster.state;

import io.coxswain.server.base.lane.Mailbox;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// Passes events from the consensus lane to the applier. Reads whose index is already applied
/// bypass the applier and complete at once.
public final class ApplierDispatcher {
  private final Mailbox<ApplierEvent> applier;
  private final LongSupplier applied;

  /// @param applied supplies the applied index that is visible to readers; must be thread-safe
  public ApplierDispatcher(Mailbox<ApplierEvent> applier, LongSupplier applied) {
    this.applier = applier;
    this.applied = applied;
  }

  /// Returns false if the applier's mailbox rejects the event.
  public boolean offer(ApplierEvent event) {
    if (event instanceof ApplierEvent.Serve(long index, var readers)
        && index <= applied.getAsLong()) {
      for (CompletableFuture<Void> reader : readers) {
        reader.complete(null);
      }
      return true;
    }
    return applier.offer(event);
  }
}
