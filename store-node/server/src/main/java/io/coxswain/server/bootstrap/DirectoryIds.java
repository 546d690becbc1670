package io.coxswain.server.bootstrap;

import io.coxswain.server.disk.AtomicFile;
import io.coxswain.server.disk.DataLayout;
import io.coxswain.server.world.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The durable registry of the other members' data directory IDs. It accepts only one directory for
/// each member ID, even across restarts. No member votes or acknowledges entries before a quorum
/// has registered its directory ([Bootstrap]), so a lost disk is detected without tracking
/// individual votes. Thread-safe.
public final class DirectoryIds {
  /// Only fabricated member IDs can reach this limit.
  private static final int COUNT_MAX = 4096;

  private static final Logger LOG = LoggerFactory.getLogger(DirectoryIds.class);
  private static final Pattern LINE = Pattern.compile("([0-9a-f]{16}) ([0-9a-f]{16})");

  private final Disk disk;
  private final Executor writers;
  private final AtomicFile file;
  private final Map<Long, Long> markById = new ConcurrentHashMap<>();

  private DirectoryIds(Disk disk, Executor writers) {
    this.disk = disk;
    this.writers = writers;
    this.file = new AtomicFile(disk, DataLayout.MEMBER, "births");
  }

  /// Loads the registry from disk.
  ///
  /// @param writers runs the blocking disk writes
  public static DirectoryIds read(Disk disk, Executor writers) throws IOException {
    DirectoryIds births = new DirectoryIds(disk, writers);
    if (births.file.exists()) {
      for (String line : births.file.text().lines().toList()) {
        Matcher idAndMark = LINE.matcher(line);
        if (!idAndMark.matches()) {
          throw new IOException(
              births.file + " has a line that is not a member ID and a data directory ID: " + line);
        }
        births.markById.put(parse(idAndMark.group(1)), parse(idAndMark.group(2)));
      }
    }
    return births;
  }

  private static long parse(String hex) {
    return Long.parseUnsignedLong(hex, 16);
  }

  /// Durably creates the `member` directory, which holds the ID files.
  public static void prepare(Disk disk) throws IOException {
    disk.createDirectories(DataLayout.MEMBER);
    disk.syncDirectory("");
  }

  /// Whether a different directory ID is registered for the member.
  public boolean holdsAnother(long memberId, long mark) {
    Long noted = markById.get(memberId);
    return noted != null && noted != mark;
  }

  /// Registers a directory ID unless the member already has one. Completes when the member's
  /// registration is durable.
  public CompletableFuture<Void> note(long memberId, long mark) {
    if (markById.containsKey(memberId)) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.runAsync(() -> write(memberId, mark), writers);
  }

  private synchronized void write(long memberId, long mark) {
    TreeMap<Long, Long> all = new TreeMap<>(markById);
    if (all.putIfAbsent(memberId, mark) != null) {
      return;
    }
    if (all.size() > COUNT_MAX) {
      throw new IllegalStateException(
          "the limit of " + COUNT_MAX + " registered data directory IDs is reached");
    }

    try {
      store(all);
    } catch (IOException failure) {
      LOG.atWarn()
          .addKeyValue("member", Long.toHexString(memberId))
          .addKeyValue("reason", failure.toString())
          .log("failed to register a member's data directory ID");
      throw new UncheckedIOException(failure);
    }
    markById.put(memberId, mark);
    LOG.atInfo()
        .addKeyValue("member", Long.toHexString(memberId))
        .log("registered a member's data directory ID");
  }

  /// Writes the initial registry of a restored member. All initial members may vote from the start,
  /// so none of them may return with an empty directory.
  static void registerFounders(Disk disk, NewCluster cluster) throws IOException {
    TreeMap<Long, Long> all = new TreeMap<>();
    cluster.members().forEach(founder -> all.put(founder.id(), cluster.clusterId()));
    new DirectoryIds(disk, Runnable::run).store(all);
  }

  private void store(SortedMap<Long, Long> all) throws IOException {
    StringBuilder lines = new StringBuilder();
    all.forEach((id, noted) -> lines.append("%016x %016x\n".formatted(id, noted)));
    prepare(disk);
    file.replace(lines.toString());
  }
}
