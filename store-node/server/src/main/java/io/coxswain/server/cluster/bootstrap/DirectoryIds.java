package io.coxswain.server.cluster.bootstrap;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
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
  /// The maximum number of registrations. Only requests with fabricated member IDs can reach it.
  private static final int COUNT_MAX = 4096;

  private static final Logger LOG = LoggerFactory.getLogger(DirectoryIds.class);
  private static final Pattern LINE = Pattern.compile("([0-9a-f]{16}) ([0-9a-f]{16})");

  private final Disk disk;
  private final Executor writers;
  private final AtomicFile file;
  private final Map<Long, Long> directoryIdByMember = new ConcurrentHashMap<>();

  private DirectoryIds(Disk disk, Executor writers) {
    this.disk = disk;
    this.writers = writers;
    this.file = new AtomicFile(disk, DataLayout.MEMBER, "births");
  }

  /// Loads the registry from disk.
  ///
  /// @param writers runs the blocking disk writes
  public static DirectoryIds read(Disk disk, Executor writers) throws IOException {
    DirectoryIds registry = new DirectoryIds(disk, writers);
    if (registry.file.exists()) {
      for (String line : registry.file.readText().lines().toList()) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
          throw new IOException(
              registry.file
                  + " has a line that is not a member ID and a data directory ID: "
                  + line);
        }
        registry.directoryIdByMember.put(parse(fields.group(1)), parse(fields.group(2)));
      }
    }
    return registry;
  }

  private static long parse(String hex) {
    return Long.parseUnsignedLong(hex, 16);
  }

  /// Durably creates the `member` directory, which holds the ID files.
  public static void createMemberDirectory(Disk disk) throws IOException {
    disk.createDirectories(DataLayout.MEMBER);
    disk.syncDirectory("");
  }

  /// Whether a different directory ID is registered for the member.
  public boolean hasDifferentId(long memberId, long directoryId) {
    Long registered = directoryIdByMember.get(memberId);
    return registered != null && registered != directoryId;
  }

  /// Registers a directory ID unless the member already has one. Completes when the member's
  /// registration is durable.
  public CompletableFuture<Void> register(long memberId, long directoryId) {
    if (directoryIdByMember.containsKey(memberId)) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.runAsync(() -> write(memberId, directoryId), writers);
  }

  private synchronized void write(long memberId, long directoryId) {
    TreeMap<Long, Long> all = new TreeMap<>(directoryIdByMember);
    if (all.putIfAbsent(memberId, directoryId) != null) {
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
    directoryIdByMember.put(memberId, directoryId);
    LOG.atInfo()
        .addKeyValue("member", Long.toHexString(memberId))
        .log("registered a member's data directory ID");
  }

  /// Writes the initial registry of a restored member. It registers a placeholder directory ID for
  /// every initial member. They may all vote from the start, so none of them may be admitted later
  /// with an empty directory.
  static void registerInitialMembers(Disk disk, NewCluster cluster) throws IOException {
    TreeMap<Long, Long> all = new TreeMap<>();
    cluster.members().forEach(member -> all.put(member.id(), cluster.clusterId()));
    new DirectoryIds(disk, Runnable::run).store(all);
  }

  private void store(SortedMap<Long, Long> idsByMember) throws IOException {
    StringBuilder lines = new StringBuilder();
    idsByMember.forEach(
        (id, registered) -> lines.append("%016x %016x\n".formatted(id, registered)));
    createMemberDirectory(disk);
    file.replace(lines.toString());
  }
}
