package io.coxswain.tools.agent;

import io.coxswain.api.backup.Manifest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.archive.Times;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;

/// A snapshot that has been taken but has no stored manifest yet. It stays on the local disk while
/// uploads fail, so that a retry needs no new snapshot from a member.
///
/// @param hash the cluster's `HashKV` result at the start of the snapshot
record PendingSnapshot(Scratch work, Manifest unverified, HashKVResponse hash) {
  private static final String FILE = "snapshot";
  private static final String PACKED = "packed";

  /// @param manifest prefilled with the fields that cannot be derived from the snapshot
  static PendingSnapshot takeSnapshot(
      BackupSource source,
      Archive archive,
      Scratch work,
      Manifest.Builder manifest,
      InstantSource clock)
      throws IOException {
    Instant began = clock.instant();
    Path file = work.file(FILE);
    HashKVResponse hash;
    try (OutputStream out = Files.newOutputStream(file)) {
      hash = source.saveSnapshot(out);
    }
    manifest
        .setId(Archive.backupIdAt(began))
        .setBeganAt(Times.toTimestamp(began))
        .setTakenAt(Times.toTimestamp(clock.instant()))
        .setKeyId(archive.encryptionKeyId());
    archive.encodeSnapshot(manifest.getId(), file, work.file(PACKED));
    manifest
        .setFileBytes(Files.size(file))
        .setStoredBytes(Files.size(work.file(PACKED)))
        .setSha256(Archive.sha256(file));
    Files.delete(file);
    return new PendingSnapshot(work, manifest.build(), hash);
  }

  void store(Archive archive) throws IOException {
    archive.putSnapshot(unverified.getId(), work.file(PACKED));
  }

  /// Downloads the stored snapshot, loads it, and compares its hash with the cluster's.
  Manifest verify(Archive archive, Replica.Loader replicas) throws IOException {
    try (Scratch check = work.createChild()) {
      archive.getSnapshot(unverified, check.file(FILE));
      try (Replica replica = replicas.load(check.file(FILE), check.file("state"))) {
        HashKVResponse found = replica.hash(hash.getHashRevision());
        if (found.getCompactRevision() != hash.getCompactRevision()) {
          throw new IOException(
              "a snapshot cannot be verified because the cluster was compacted as it started; the"
                  + " agent will take another");
        }
        if (found.getHash() != hash.getHash()) {
          throw new IOException(
              "a snapshot was discarded because its hash differs from that of the member it came"
                  + " from; compare the members with etcdctl endpoint hashkv");
        }
        return unverified.toBuilder()
            .setIndex(replica.index())
            .setRevision(replica.revision())
            .build();
      }
    }
  }
}
