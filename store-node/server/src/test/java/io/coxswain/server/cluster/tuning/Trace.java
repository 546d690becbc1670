package io.coxswain.server.cluster.tuning;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.zip.GZIPInputStream;

/// Reads a trace of `testing/bench/culprits --record`. `testing/bench/traces.py` describes the
/// format.
final class Trace {
  /// A late wake-up is preceded by an event of this kind, just before it was due.
  static final String STALL = "stall";

  /// Wake-ups that are less late are not recorded as late.
  private static final long LATE_MILLIS = 5;

  /// @param peer empty unless the kind concerns a link
  record Event(long millis, String member, String kind, String peer, List<String> values) {
    long value(int index) {
      return Long.parseLong(values.get(index));
    }

    long nanos(int index) {
      return 1_000_000 * value(index);
    }
  }

  private Trace() {}

  /// The events in the order of their time.
  static List<Event> read(Path file) throws IOException {
    String text;
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      text = new String(in.readAllBytes(), UTF_8);
    }
    List<Event> events = new ArrayList<>();
    String[] heading = {};
    long millis = 0;
    for (String line : text.lines().filter(line -> !line.startsWith("#")).toList()) {
      String[] words = line.split(" ", -1);
      if (words[0].equals("@")) {
        heading = words;
        millis = 0;
        continue;
      }
      millis += Long.parseLong(words[0]);
      String peer = heading.length > 3 ? heading[3] : "";
      Event event =
          new Event(
              millis, heading[1], heading[2], peer, Arrays.asList(words).subList(1, words.length));
      if (event.kind().equals("wake") && event.value(0) >= LATE_MILLIS) {
        long dueMillis = millis - event.value(0);
        events.add(new Event(dueMillis - LATE_MILLIS, event.member(), STALL, "", List.of()));
      }
      events.add(event);
    }
    events.sort(Comparator.comparingLong(Event::millis));
    return events;
  }
}
