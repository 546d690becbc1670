package io.coxswain.server.cluster.backup;

import io.coxswain.server.base.world.Disk;
import io.coxswain.server.storage.bbolt.BoltReader;
import io.coxswain.server.storage.bbolt.MalformedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/// A snapshot file of Coxswain or etcd 3.4 to 3.7, with a verified header and checksum.
///
/// @param sha256 the hash of its database, in hex
public record SnapshotFile(BoltReader buckets, String sha256) {
  private static final int CHECKSUM_BYTES = 32;

  /// The page size is a multiple of this, so a file's length shows whether it ends with a checksum.
  private static final int SECTOR_BYTES = 512;

  private static final int READ_BYTES = 256 << 10;

  /// Opens a snapshot and reads the whole file to verify it.
  ///
  /// @param skipHashCheck accepts a wrong or missing checksum, as in `member/snap/db` of a stopped
  ///     etcd
  /// @throws MalformedFile if the file is corrupt or not a snapshot
  public static SnapshotFile open(Disk.File file, boolean skipHashCheck) throws IOException {
    BoltReader buckets = bucketsOf(file);
    long end = file.size() - file.size() % SECTOR_BYTES;
    if (!skipHashCheck && file.size() - end != CHECKSUM_BYTES) {
      throw new MalformedFile(
          end,
          "it does not end with a checksum; to restore a copy of etcd's member/snap/db,"
              + " pass --skip-hash-check");
    }
    MessageDigest digest = EtcdSchema.sha256();
    for (long at = 0; at < end; at += READ_BYTES) {
      digest.update(BoltReader.read(file, at, (int) Math.min(READ_BYTES, end - at)));
    }
    byte[] found = digest.digest();
    if (!skipHashCheck
        && !BoltReader.read(file, end, CHECKSUM_BYTES).equals(ByteBuffer.wrap(found))) {
      throw new MalformedFile(
          end,
          "its content does not match its checksum: the file was modified or corrupted"
              + " after it was saved");
    }
    return new SnapshotFile(buckets, HexFormat.of().formatHex(found));
  }

  static BoltReader bucketsOf(Disk.File file) throws IOException {
    Set<String> wanted = new HashSet<>(EtcdSchema.DATA_BUCKETS);
    wanted.add(EtcdSchema.META);
    BoltReader buckets = new BoltReader(file, wanted);
    if (!buckets.hasBucket(EtcdSchema.KEY) || !buckets.hasBucket(EtcdSchema.META)) {
      throw new MalformedFile(
          0, "it is not an etcd database: the bbolt buckets key and meta are missing");
    }
    return buckets;
  }
}
