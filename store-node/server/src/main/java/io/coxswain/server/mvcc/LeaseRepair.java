package io.coxswain.server.mvcc;

import com.google.protobuf.ByteString;
import io.coxswain.server.world.StateStore;
import java.io.IOException;

/// Attaches a key to its lease again when [MvccStore#open] removes an unfinished change of the key.
@FunctionalInterface
public interface LeaseRepair {
  /// For a store whose leases nobody loads.
  LeaseRepair NONE = (_, _, _, _) -> {};

  /// The key may still be attached.
  void reattach(StateStore.View view, StateStore.Batch batch, long lease, ByteString key)
      throws IOException;
}
