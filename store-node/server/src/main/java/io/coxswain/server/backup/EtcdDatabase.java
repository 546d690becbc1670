package io.coxswain.server.backup;

import io.coxswain.raft.Bytes;
import io.coxswain.server.bbolt.BoltReader;
import io.coxswain.server.bbolt.MalformedFile;
import io.coxswain.server.membership.ConfigChangeContext;
import io.coxswain.server.world.Disk;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/// The file `member/snap/db` of a data directory of etcd.
///
/// @param content its checksum covers the keys, leases and users, so it is the same on all members that hold the same data
public record EtcdDatabase(SnapshotFile content, List<ConfigChangeContext> members) {
  private static final List<String> DATA =
      List.of(
          EtcdSchema.AUTH, EtcdSchema.ROLES, EtcdSchema.USERS, EtcdSchema.LEASE, EtcdSchema.KEY);

  /// Reads all data once.
  ///
  /// @throws MalformedFile if the file is damaged
  public static EtcdDatabase open(Disk.File file) throws IOException {
    Set<String> wanted = new HashSet<>(DATA);
    wanted.add(EtcdSchema.MEMBERS);
    BoltReader buckets = new BoltReader(file, wanted);
    MessageDigest digest = EtcdSchema.sha256();
    for (String bucket : DATA) {
      buckets.visit(
          bucket,
          (entry, _) -> {
            digest.update(entry.key().asReadOnlyByteBuffer());
            digest.update(entry.value().asReadOnlyByteBuffer());
          });
    }
    List<ConfigChangeContext> members = new ArrayList<>();
    buckets.visit(
        EtcdSchema.MEMBERS,
        (entry, offset) -> {
          try {
            long id = Long.parseUnsignedLong(entry.key().toStringUtf8(), 16);
            members.add(ConfigChangeContext.decode(id, Bytes.wrap(entry.value().toByteArray())));
          } catch (IllegalArgumentException wrong) {
            throw new MalformedFile(offset, "an entry in its bucket members is invalid");
          }
        });
    return new EtcdDatabase(
        new SnapshotFile(SnapshotFile.bucketsOf(file), HexFormat.of().formatHex(digest.digest())),
        List.copyOf(members));
  }
}
