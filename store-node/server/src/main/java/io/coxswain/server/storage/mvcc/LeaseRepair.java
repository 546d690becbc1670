package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.world.StateStore;
import java.io.IOException;

/// Restores a key's lease attachment when [MvccStore#open] rolls back a transaction that a crash
/// left partly written.
@FunctionalInterface
public interface LeaseRepair {
  /// Does nothing. Use it for a store whose leases are never loaded.
  LeaseRepair NONE = (_, _, _, _) -> {};

  /// Attaches the key to the lease. Must be idempotent, because the key may still be attached.
  void reattach(StateStore.View view, StateStore.Batch batch, long lease, ByteString key)
      throws IOException;
}
