package io.coxswain.server.bootstrap;

import io.coxswain.server.disk.DataLayout;
import io.coxswain.server.fault.FaultCode;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.wal.ReadOnlyLog;
import io.coxswain.server.world.Disk;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Replaces etcd's files in a data directory with ours, so that a crash at any point loses nothing (decision 054).
///
/// 1. Our files are written to `staged/etcd-N/`. etcd can still start.
/// 2. The file `proxy` is created. etcd exits if it finds that name beside `member`, and does not bootstrap without `member` either.
/// 3. The directory `replaced/etcd-N/` is created. From here on, a start finishes the swap instead of converting again.
/// 4. etcd's files move there, and ours take their place. Ours include a file `member/snap`, where etcd needs a directory.
/// 5. `proxy` is deleted.
public final class EtcdDirectory {
  private static final String STAGE_PREFIX = "etcd-";

  private final Disk data;
  private final Optional<Disk> walDir;

  /// The work between the steps.
  public interface Converter {
    /// Writes a data directory to this path below the present one, and its WAL to `--wal-dir` if that is set.
    void convert(String directory) throws IOException;

    /// Fails if etcd has run during the conversion.
    void requireUnchanged() throws IOException;
  }

  /// @param walDir the directory of `--wal-dir`
  public EtcdDirectory(Disk data, Optional<Disk> walDir) {
    this.data = data;
    this.walDir = walDir;
  }

  /// The file name of the last segment of etcd's WAL. Empty unless etcd's database and WAL are both there.
  public Optional<String> lastSegment() throws IOException {
    return data.exists(DataLayout.ETCD_DATABASE)
        ? ReadOnlyLog.segmentsIn(walDisk(), walPath()).stream().max(Comparator.naturalOrder())
        : Optional.empty();
  }

  /// @throws StoreFault `LOG_DAMAGED`
  public ReadOnlyLog readLog() throws IOException {
    return new ReadOnlyLog(walDisk(), walPath());
  }

  private Disk walDisk() {
    return walDir.orElse(data);
  }

  private String walPath() {
    return walDir.isPresent() ? "" : DataLayout.WAL;
  }

  /// Finishes a swap that was interrupted after step 3. Does nothing in any other directory.
  public void resume() throws IOException {
    if (!data.exists(DataLayout.ETCD_FENCE)) {
      return;
    }
    for (String stage : data.list(DataLayout.STAGED)) {
      if (stage.startsWith(STAGE_PREFIX) && data.exists(kept(stage))) {
        swap(stage);
      }
    }
  }

  /// Takes all steps. If the converter fails, etcd's files are unchanged and etcd can start.
  ///
  /// @return where etcd's files are kept
  public String replace(Converter converter) throws IOException {
    int number = 1;
    while (data.exists(kept(STAGE_PREFIX + number))) {
      number++;
    }
    String stage = STAGE_PREFIX + number;
    try {
      stage(stage, converter);
    } catch (IOException | StoreFault failed) {
      data.delete(DataLayout.STAGED);
      data.delete(DataLayout.ETCD_FENCE);
      throw failed;
    }
    data.createDirectories(kept(stage));
    data.syncDirectory(DataLayout.REPLACED);
    data.syncDirectory("");
    swap(stage);
    return kept(stage);
  }

  private void stage(String stage, Converter converter) throws IOException {
    String directory = staged(stage);
    StagedRestore.prepare(data, stage);
    converter.convert(directory);
    for (String file : List.of(DataLayout.CONVERTED, DataLayout.ETCD_SNAP)) {
      data.create(directory + "/" + file).close();
    }
    data.syncDirectory(directory + "/" + DataLayout.MEMBER);
    if (!data.exists(DataLayout.ETCD_FENCE)) {
      data.create(DataLayout.ETCD_FENCE).close();
    }
    data.syncDirectory("");
    converter.requireUnchanged();
  }

  private void swap(String stage) throws IOException {
    if (walDir.isPresent()) {
      keepSegments(walDir.get(), kept(stage));
    } else if (data.exists(staged(stage) + "/" + DataLayout.MEMBER)
        && !data.exists(staged(stage) + "/" + DataLayout.WAL)) {
      throw new StoreFault(
          FaultCode.WAL_DIR_MISMATCH,
          "The conversion of etcd's data directory cannot be finished",
          "it was started with --wal-dir",
          "Start the member with the same --wal-dir.");
    }
    StagedRestore.take(data, stage);
    data.delete(DataLayout.ETCD_FENCE);
    data.syncDirectory("");
  }

  private static void keepSegments(Disk log, String kept) throws IOException {
    log.createDirectories(kept);
    log.syncDirectory(DataLayout.REPLACED);
    log.syncDirectory("");
    for (String segment : ReadOnlyLog.segmentsIn(log, "")) {
      log.rename(segment, kept + "/" + segment);
    }
    WalDirectory.unpair(log);
    log.syncDirectory(kept);
    log.syncDirectory("");
  }

  private static String staged(String stage) {
    return DataLayout.STAGED + "/" + stage;
  }

  private static String kept(String stage) {
    return DataLayout.REPLACED + "/" + stage;
  }
}
