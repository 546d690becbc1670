package io.coxswain.tools.agent;

import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.etcd.HashKVResponse;
import java.io.IOException;
import java.io.OutputStream;

/// The cluster that is backed up. Fails with gRPC's unchecked exception.
public interface Source {
  /// Entries from an index on, from whichever member still has it.
  ///
  /// @param fromIndex 0: none, only where the cluster stands
  ReadLogResponse read(long fromIndex) throws IOException;

  /// Like [#read], but on another connection, so that it does not delay log shipping.
  default ReadLogResponse probe(long fromIndex) throws IOException {
    return read(fromIndex);
  }

  /// The hash of the keys after the entry `index`. A compaction just after that entry may already count in it.
  record Hash(long index, HashKVResponse keys) {}

  /// Hashes all that was written before the call.
  Hash hash() throws IOException;

  /// Saves a snapshot that holds all that was written before the call.
  ///
  /// @return the hash of the keys when it began
  HashKVResponse snapshot(OutputStream file) throws IOException;
}
