package io.coxswain.tools.archive;

import io.coxswain.api.backup.Manifest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.server.cluster.backup.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Rebuilds the state at one index from the stored objects, as a restore would, and hashes it.
public record ChainReplay(Archive archive, Replica.Loader replicas, Scratch scratch) {
  /// @param cancelled checked before each segment
  /// @return the hash at the revision of `index`, or empty if the replay was cancelled
  public Optional<HashKVResponse> hashAt(Manifest base, long index, BooleanSupplier cancelled)
      throws IOException {
    Archive.Chain chain = archive.contiguousSegmentsAfter(base.getIndex());
    if (chain.end() < index) {
      throw new IOException("the segment with entry %d is missing".formatted(chain.end() + 1));
    }
    try (Scratch work = scratch.createChild()) {
      Path file = work.file("snapshot");
      archive.getSnapshot(base, file);
      try (Replica replica = replicas.load(file, work.file("state"))) {
        Files.delete(file);
        Replay replay = new Replay(archive, base, replica, RecoveryTarget.LATEST, index);
        for (int i = 0; !replay.isFinished(); i++) {
          if (cancelled.getAsBoolean()) {
            return Optional.empty();
          }
          replay.apply(chain.segments().get(i));
        }
        return Optional.of(replica.hash(replica.revision()));
      }
    }
  }
}
