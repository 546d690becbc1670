package io.coxswain.tools.archive;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A stored object with the Raft entries from `first` to `last`. Its name begins with the last
/// index, so that a listing can skip the segments that end before a snapshot.
record Segment(String name, long first, long last) {
  private static final Pattern NAME = Pattern.compile("(\\d{18})-(\\d{18})\\.log\\..+");

  static Segment of(long first, long last, Codec codec) {
    return new Segment(
        "%s-%s.log%s".formatted(paddedIndex(last), paddedIndex(first), codec.suffix()),
        first,
        last);
  }

  /// Returns empty if the name is not that of a segment.
  static Optional<Segment> parse(String name) {
    return Optional.of(NAME.matcher(name))
        .filter(Matcher::matches)
        .map(parts ->
            new Segment(name, Long.parseLong(parts.group(2)), Long.parseLong(parts.group(1))));
  }

  static String paddedIndex(long index) {
    return String.format(Locale.ROOT, "%018d", index);
  }
}
