package io.coxswain.server.storage.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.world.StateStore;
import java.io.IOException;

/// Attaches a key to its lease again when [MvccStore#open] removes an unfinished change of the key.
@FunctionalInterface
public interface LeaseRepair {
  /// Does nothing. Use it for a store whose leases are never loaded.
  LeaseRepair NONE = (_, _, _, _) -> {};

  /// Attaches the key to the lease. Must be idempotent, because the key may still be attached.
  void reattach(StateStore.View view, StateStore.Batch batch, long lease, ByteString key)
      throws IOException;
}
