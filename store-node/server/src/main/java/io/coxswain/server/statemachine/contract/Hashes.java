package io.coxswain.server.statemachine.contract;

import io.coxswain.server.storage.mvcc.KvHashResult;
import java.util.concurrent.CompletableFuture;

/// Checksums of the store, for comparing members.
public interface Hashes {

  /// Computes etcd's HashKV in the background, because it reads the whole history up to the
  /// revision. Fails with [io.coxswain.server.base.fault.RequestFailed] for a compacted or future revision.
  ///
  /// @param revision the last revision to hash; 0 for the current one
  CompletableFuture<KvHashResult> hashKv(long revision);
}
