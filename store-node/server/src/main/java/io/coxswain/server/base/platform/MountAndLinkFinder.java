package io.coxswain.server.base.platform;

import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds the mount points and symbolic links in a directory tree. A bind mount of the same file
/// system has its parent's device number, so only the kernel's mount table shows it. A Btrfs
/// subvolume is not in that table, and has a device number of its own.
final class MountAndLinkFinder extends SimpleFileVisitor<Path> {
  private static final Path MOUNT_TABLE = Path.of("/proc/self/mountinfo");
  private static final int MOUNT_POINT_FIELD = 4;
  private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

  private final Path root;
  private final Path parent;
  private final Path realParent;
  private final Set<String> mountPoints;
  private final List<Disk.Attachment> found = new ArrayList<>();

  private MountAndLinkFinder(Path root, Path start, Set<String> mountPoints) throws IOException {
    this.root = root;
    this.parent = parentOf(start);
    this.realParent = parent.toRealPath();
    this.mountPoints = mountPoints;
  }

  /// @param start a path below `root`
  static List<Disk.Attachment> find(Path root, Path start) throws IOException {
    if (!Files.exists(start, LinkOption.NOFOLLOW_LINKS)) {
      return List.of();
    }
    String table =
        Files.exists(MOUNT_TABLE)
            ? new String(Files.readAllBytes(MOUNT_TABLE), StandardCharsets.UTF_8)
            : "";
    MountAndLinkFinder visitor = new MountAndLinkFinder(root, start, mountPoints(table));
    Files.walkFileTree(start, visitor);
    return visitor.found.stream().sorted(Comparator.comparing(Disk.Attachment::path)).toList();
  }

  static Set<String> mountPoints(String table) {
    return table
        .lines()
        .map(line -> line.split(" ", -1))
        .filter(fields -> fields.length > MOUNT_POINT_FIELD)
        .map(fields -> unescape(fields[MOUNT_POINT_FIELD]))
        .collect(Collectors.toSet());
  }

  private static String unescape(String field) {
    return OCTAL_ESCAPE
        .matcher(field)
        .replaceAll(escape ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 8))));
  }

  @Override
  public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
      throws IOException {
    if (isMountPoint(directory) || isOnAnotherDevice(directory)) {
      add(directory, false);
      return FileVisitResult.SKIP_SUBTREE;
    }
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
    if (attributes.isSymbolicLink() || isMountPoint(file)) {
      add(file, attributes.isSymbolicLink());
    }
    return FileVisitResult.CONTINUE;
  }

  /// Tolerates errors: a running member deletes files, and another user may own a mount point.
  @Override
  public FileVisitResult visitFileFailed(Path file, IOException failure) {
    if (isMountPoint(file)) {
      add(file, false);
    }
    return FileVisitResult.CONTINUE;
  }

  /// Looks up the real path in the mount table. The tree walk follows no symbolic links, so only
  /// the ancestors of its start directory need to be resolved.
  private boolean isMountPoint(Path path) {
    return mountPoints.contains(realParent.resolve(parent.relativize(path)).toString());
  }

  private static boolean isOnAnotherDevice(Path directory) throws IOException {
    try {
      return !Files.getAttribute(directory, "unix:dev")
          .equals(Files.getAttribute(parentOf(directory), "unix:dev"));
    } catch (NoSuchFileException deleted) {
      return false;
    }
  }

  private static Path parentOf(Path path) {
    return Objects.requireNonNull(path.getParent());
  }

  private void add(Path path, boolean link) {
    found.add(new Disk.Attachment(root.relativize(path).toString(), path.toString(), link));
  }
}
