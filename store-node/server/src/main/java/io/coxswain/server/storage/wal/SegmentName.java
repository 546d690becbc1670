package io.coxswain.server.storage.wal;

import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The name of a segment file.
///
/// @param sequence the segment's sequence number, from 0
/// @param firstIndex the index after the last entry written before the segment was created
record SegmentName(long sequence, long firstIndex) implements Comparable<SegmentName> {
  private static final Pattern FORM = Pattern.compile("([0-9a-f]{16})-([0-9a-f]{16})\\.wal");

  /// The segments of a log, oldest first.
  ///
  /// @throws io.coxswain.server.base.fault.StoreFault `LOG_DAMAGED` if one is missing
  static List<SegmentName> listSegments(Disk disk, String directory) throws IOException {
    List<SegmentName> segments =
        disk.list(directory).stream()
            .map(SegmentName::parse)
            .flatMap(Optional::stream)
            .sorted()
            .toList();
    if (segments.isEmpty()) {
      throw LogDamage.inDirectory(directory, "it contains no segments");
    }
    for (int i = 1; i < segments.size(); i++) {
      if (segments.get(i).sequence() != segments.get(i - 1).sequence() + 1) {
        throw LogDamage.inDirectory(
            directory, "a segment is missing before " + segments.get(i).fileName());
      }
    }
    return segments;
  }

  /// Parses a segment's file name. Returns empty for any other name.
  static Optional<SegmentName> parse(String fileName) {
    Matcher matcher = FORM.matcher(fileName);
    return matcher.matches()
        ? Optional.of(new SegmentName(parseHex(matcher.group(1)), parseHex(matcher.group(2))))
        : Optional.empty();
  }

  String fileName() {
    return "%016x-%016x.wal".formatted(sequence, firstIndex);
  }

  /// @param directory empty for the root of the disk
  String pathIn(String directory) {
    return directory.isEmpty() ? fileName() : directory + "/" + fileName();
  }

  @Override
  public int compareTo(SegmentName other) {
    return Long.compareUnsigned(sequence, other.sequence);
  }

  private static long parseHex(String digits) {
    return HexFormat.fromHexDigitsToLong(digits);
  }
}
