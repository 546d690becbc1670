package io.coxswain.server.cluster.backup;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.storage.bbolt.BoltReader;
import io.coxswain.server.storage.bbolt.MalformedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// A snapshot file of Coxswain or etcd 3.4 to 3.7, with a verified header.
///
/// @param checksum the task that hashes the database and verifies the result
public record SnapshotFile(BoltReader buckets, Future<String> checksum) {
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
    SnapshotFile opened = open(file, skipHashCheck, Runnable::run);
    opened.sha256();
    return opened;
  }

  /// Opens a snapshot, and has `hasher` verify it while the caller reads the buckets. What the
  /// caller has read counts only once [#sha256()] has returned.
  public static SnapshotFile open(Disk.File file, boolean skipHashCheck, Executor hasher)
      throws IOException {
    BoltReader buckets = bucketsOf(file);
    long end = file.size() - file.size() % SECTOR_BYTES;
    if (!skipHashCheck && file.size() - end != CHECKSUM_BYTES) {
      throw new MalformedFile(
          end,
          "it does not end with a checksum; to restore a copy of etcd's member/snap/db,"
              + " pass --skip-hash-check");
    }
    FutureTask<String> checksum = new FutureTask<>(() -> hash(file, end, skipHashCheck));
    hasher.execute(checksum);
    return new SnapshotFile(buckets, checksum);
  }

  /// Waits for the hash of the database, in hex.
  ///
  /// @throws MalformedFile if it differs from the file's checksum
  public String sha256() throws IOException {
    try {
      return Uninterruptibles.getUninterruptibly(checksum);
    } catch (ExecutionException failed) {
      Throwable cause = Objects.requireNonNull(failed.getCause());
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IOException(failed);
    }
  }

  private static String hash(Disk.File file, long end, boolean skipHashCheck) throws IOException {
    MessageDigest digest = EtcdSchema.sha256();
    ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES);
    for (long at = 0; at < end; at += READ_BYTES) {
      digest.update(BoltReader.read(file, at, (int) Math.min(READ_BYTES, end - at), buffer));
    }
    byte[] found = digest.digest();
    if (!skipHashCheck
        && !BoltReader.read(file, end, CHECKSUM_BYTES).equals(ByteBuffer.wrap(found))) {
      throw new MalformedFile(
          end,
          "its content does not match its checksum: the file was modified or corrupted"
              + " after it was saved");
    }
    return HexFormat.of().formatHex(found);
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
