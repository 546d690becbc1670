package io.coxswain.server.base.disk;

import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Presents a data directory and a separate `--wal-dir` as one disk. `member/wal`, `member/wal.*`
/// and `member/reserve` map to `wal`, `wal.*` and `reserve` inside `--wal-dir`. The WAL is a
/// subdirectory because it is renamed as a whole, and `--wal-dir` may be a mount point.
///
/// Invariant: `member` is durable before a WAL is created, and is deleted after it. So a WAL
/// without `member` means that the data directory was lost.
public final class SplitDisk implements Disk {
  private static final String BELOW_MEMBER = DataLayout.MEMBER + "/";

  private final Disk data;
  private final Disk log;

  public SplitDisk(Disk data, Disk log) {
    this.data = data;
    this.log = log;
  }

  @Override
  public File open(String path) throws IOException {
    return diskOf(path).open(pathOnDisk(path));
  }

  @Override
  public File create(String path) throws IOException {
    return diskOf(path).create(pathOnDisk(path));
  }

  @Override
  public List<String> list(String directory) throws IOException {
    List<String> names = diskOf(directory).list(pathOnDisk(directory));
    return directory.equals(DataLayout.MEMBER)
        ? Stream.concat(names.stream(), namesOnWalDisk().stream()).sorted().toList()
        : names;
  }

  @Override
  public boolean exists(String path) throws IOException {
    return diskOf(path).exists(pathOnDisk(path));
  }

  @Override
  public void createDirectories(String directory) throws IOException {
    if (isOnWalDisk(directory)) {
      data.createDirectories(DataLayout.MEMBER);
      data.syncDirectory("");
    }
    diskOf(directory).createDirectories(pathOnDisk(directory));
  }

  @Override
  public void rename(String from, String to) throws IOException {
    if (isOnWalDisk(from) != isOnWalDisk(to) || from.equals(DataLayout.MEMBER)) {
      throw new IOException("%s cannot be renamed to %s across two disks".formatted(from, to));
    }
    diskOf(from).rename(pathOnDisk(from), pathOnDisk(to));
  }

  @Override
  public void delete(String path) throws IOException {
    if (path.equals(DataLayout.MEMBER)) {
      for (String name : namesOnWalDisk()) {
        log.delete(name);
      }
      log.syncDirectory("");
    }
    diskOf(path).delete(pathOnDisk(path));
  }

  @Override
  public void purge(String directory, String name) throws IOException {
    diskOf(directory).purge(pathOnDisk(directory), name);
  }

  @Override
  public void syncDirectory(String directory) throws IOException {
    diskOf(directory).syncDirectory(pathOnDisk(directory));
    if (directory.equals(DataLayout.MEMBER)) {
      log.syncDirectory("");
    }
  }

  @Override
  public List<Attachment> listMountsAndLinks(String path) throws IOException {
    List<Attachment> all = new ArrayList<>();
    if (isOnWalDisk(path)) {
      for (Attachment found : log.listMountsAndLinks(pathOnDisk(path))) {
        all.add(new Attachment(BELOW_MEMBER + found.path(), found.location(), found.link()));
      }
      return all;
    }
    all.addAll(data.listMountsAndLinks(path));
    if (path.equals(DataLayout.MEMBER)) {
      for (String name : namesOnWalDisk()) {
        all.addAll(listMountsAndLinks(BELOW_MEMBER + name));
      }
    }
    return all;
  }

  /// Returns the smaller of the two disks' free space.
  @Override
  public long freeBytes() throws IOException {
    return Math.min(data.freeBytes(), log.freeBytes());
  }

  /// Returns the capacity of the disk with less free space.
  @Override
  public long capacityBytes() throws IOException {
    return (data.freeBytes() <= log.freeBytes() ? data : log).capacityBytes();
  }

  private List<String> namesOnWalDisk() throws IOException {
    return log.list("").stream().filter(name -> isOnWalDisk(BELOW_MEMBER + name)).toList();
  }

  private Disk diskOf(String path) {
    return isOnWalDisk(path) ? log : data;
  }

  private static String pathOnDisk(String path) {
    return isOnWalDisk(path) ? path.substring(BELOW_MEMBER.length()) : path;
  }

  private static boolean isOnWalDisk(String path) {
    return path.equals(DataLayout.WAL)
        || path.startsWith(DataLayout.WAL + "/")
        || path.startsWith(DataLayout.WAL + ".")
        || path.equals(DataLayout.RESERVE);
  }
}
