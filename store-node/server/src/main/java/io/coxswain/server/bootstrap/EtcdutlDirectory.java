package io.coxswain.server.bootstrap;

import io.coxswain.server.backup.EtcdDatabase;
import io.coxswain.server.config.InitialCluster;
import io.coxswain.server.config.RestoreConfig;
import io.coxswain.server.disk.DataLayout;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.membership.ConfigChangeContext;
import io.coxswain.server.wal.LogIdentity;
import io.coxswain.server.wal.RecoveredLog;
import io.coxswain.server.wal.WriteAheadLog;
import io.coxswain.server.world.Disk;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A data directory that `etcdutl snapshot restore` has made, and in which etcd has not voted or written.
///
/// Its database is restored as a [StagedRestore], which keeps etcd's files in `replaced/`. A conversion that is cut off before the swap
/// begins again, and one that is cut off during the swap is finished.
public final class EtcdutlDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdutlDirectory.class);
  private static final String STAGE_PREFIX = "etcdutl-";
  private static final int MIB = 1 << 20;

  private final Disk disk;
  private final LogIdentity identity;

  /// Restores into a directory below the data directory.
  public interface Restorer {
    void restore(String directory, Restore.Request request) throws IOException;
  }

  private EtcdutlDirectory(Disk disk, LogIdentity identity) {
    this.disk = disk;
    this.identity = identity;
  }

  /// Empty for every other directory, also for one that etcd has served from.
  public static Optional<EtcdutlDirectory> find(Disk disk) throws IOException {
    if (!disk.exists(DataLayout.ETCD_DATABASE) || !disk.exists(DataLayout.FIRST_WAL_SEGMENT)) {
      return Optional.empty();
    }
    RecoveredLog log;
    try {
      log = WriteAheadLog.inspect(disk, DataLayout.WAL);
    } catch (StoreFault entriesOfEtcd) {
      return Optional.empty();
    }
    return Bootstrap.isNewlyRestored(log) && log.lastIndex() == log.snapshot().index()
        ? Optional.of(new EtcdutlDirectory(disk, log.identity()))
        : Optional.empty();
  }

  /// Completes a conversion that has moved etcd's files away, but not ours into their place.
  public static void finishSwap(Disk disk) throws IOException {
    if (disk.exists(DataLayout.MEMBER)) {
      return;
    }
    for (String stage : disk.list(DataLayout.STAGED)) {
      if (stage.startsWith(STAGE_PREFIX) && disk.exists(kept(stage) + "/" + DataLayout.MEMBER)) {
        StagedRestore.take(disk, stage);
      }
    }
  }

  private static String kept(String stage) {
    return DataLayout.REPLACED + "/" + stage;
  }

  /// @throws StoreFault `RESTORE_REFUSED` if the disk or the memory is too small; etcd's files are unchanged then
  public void convert(Restorer restorer) throws IOException {
    int number = 1;
    while (disk.exists(kept(STAGE_PREFIX + number))) {
      number++;
    }
    String stage = STAGE_PREFIX + number;
    String directory = DataLayout.STAGED + "/" + stage;
    StagedRestore.prepare(disk, stage);
    try (Disk.File file = disk.open(DataLayout.ETCD_DATABASE)) {
      requireSpace(file.size());
      LOG.atInfo()
          .addKeyValue("bytes", file.size())
          .log("converting a data directory that etcdutl has restored");
      restorer.restore(directory, request(EtcdDatabase.open(file)));
    } catch (IOException | RuntimeException failed) {
      disk.delete(DataLayout.STAGED);
      throw failed;
    }
    lockEtcdOut(directory);
    StagedRestore.take(disk, stage);
  }

  private void requireSpace(long bytes) throws IOException {
    long free = disk.freeBytes();
    if (free < bytes) {
      throw new StoreFault(
          FaultCode.RESTORE_REFUSED,
          "The data directory that etcdutl has restored cannot be converted",
          "that needs %d MiB, and the disk has %d MiB free"
              .formatted(Math.ceilDiv(bytes, MIB), free / MIB),
          "Nothing was changed. Free some space and start the member again.");
    }
  }

  /// The members are those that `etcdutl` was given. As in etcd, the flags of this start do not matter.
  private Restore.Request request(EtcdDatabase database) throws IOException {
    Map<String, List<URI>> members = new LinkedHashMap<>();
    for (ConfigChangeContext member : database.members()) {
      members.put(
          Long.toHexString(member.memberId()),
          member.peerUrls().stream().map(URI::create).toList());
    }
    String self = Long.toHexString(identity.memberId());
    if (!members.containsKey(self)) {
      throw new IOException(
          "%s does not list the member %s of the WAL".formatted(DataLayout.ETCD_DATABASE, self));
    }
    return new Restore.Request(
        self,
        new InitialCluster(members, ""),
        Long.toHexString(identity.clusterId()),
        database::content,
        0,
        RestoreConfig.Users.KEEP,
        false);
  }

  /// etcd would read our WAL as its own. It exits if a file stands where its database directory belongs.
  private void lockEtcdOut(String directory) throws IOException {
    for (String file : List.of(DataLayout.CONVERTED, DataLayout.ETCD_SNAP)) {
      disk.create(directory + "/" + file).close();
    }
    disk.syncDirectory(directory + "/" + DataLayout.MEMBER);
  }
}
