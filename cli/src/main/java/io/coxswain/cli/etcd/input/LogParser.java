package io.coxswain.cli.etcd.input;

import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.etcd.evidence.LogEvent;
import io.coxswain.cli.etcd.evidence.LogEvent.Kind;
import io.coxswain.cli.etcd.evidence.Member;
import io.coxswain.cli.etcd.evidence.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Assigns the lines of a log to the members that wrote them. A prefix tells interleaved members
/// apart, and a change of the member's ID tells concatenated logs apart.
final class LogParser {
  private static final int MEMBERS_MAX = 100;
  private static final int EVENTS_MAX = 500_000;

  /// The pod of `kubectl logs --prefix`, the service of Compose, or the host of journald and syslog.
  private static final Pattern WRITER =
      Pattern.compile(
          "\\[pod/([^/\\]]{1,253})/|([a-zA-Z][-\\w.]{1,99}) +\\| |(?:[A-Z][a-z]{2} +\\d+"
              + " [\\d:.]+|\\d{4}-[-\\dT:.,+Z]+) ([-\\w.]{1,253}) [-\\w.@]{1,99}\\[\\d+]: ");

  private final String source;
  private final Map<String, List<Entry>> byWriter = new LinkedHashMap<>();
  private boolean recognized;
  private int events;

  /// The facts of a line, which take less memory than its text.
  private record Entry(
      String time,
      Optional<LogEvent> event,
      Optional<String> id,
      Optional<String> name,
      Map<String, String> settings) {}

  /// Consecutive lines of one member.
  private static final class Section {
    String id = "";
    String name;
    final Map<String, String> settings = new HashMap<>();
    final List<LogEvent> log = new ArrayList<>();

    Section(String name) {
      this.name = name;
    }
  }

  LogParser(String source) {
    this.source = source;
  }

  void accept(String text) {
    LogLine line = new LogLine(text);
    recognized = recognized || line.looksLikeEtcd();
    if (!line.isKnown()) {
      return;
    }
    byWriter
        .computeIfAbsent(writer(text), _ -> new ArrayList<>())
        .add(
            new Entry(
                line.sortableTime(),
                line.event(),
                line.memberId(),
                line.memberName(),
                Map.copyOf(line.settings())));
    if (++events > EVENTS_MAX || byWriter.size() > MEMBERS_MAX) {
      throw new UserError(
          "%s has more than %d warnings or %d members. Pass the period of the problem in one"
              + " cluster, for example with tail -n 100000.",
          source, EVENTS_MAX, MEMBERS_MAX);
    }
  }

  private String writer(String text) {
    Matcher prefix = WRITER.matcher(text);
    for (int group = prefix.lookingAt() ? prefix.groupCount() : 0; group > 0; group--) {
      if (prefix.group(group) != null) {
        return prefix.group(group);
      }
    }
    return source;
  }

  /// Reverses a log whose time mostly runs backwards, as with `journalctl -r`. Sorting would mix
  /// concatenated logs.
  private static List<Entry> oldestFirst(List<Entry> entries) {
    List<String> times = entries.stream().map(Entry::time).filter(time -> !time.isEmpty()).toList();
    int direction = 0;
    for (int i = 1; i < times.size(); i++) {
      direction += Integer.signum(times.get(i).compareTo(times.get(i - 1)));
    }
    return direction < 0 ? entries.reversed() : entries;
  }

  private static List<Section> sections(String writer, List<Entry> entries) {
    List<Section> sections = new ArrayList<>(List.of(new Section(writer)));
    for (Entry entry : oldestFirst(entries)) {
      String known = sections.getLast().id;
      // A member logs its start before its ID, so a start may be that of another member.
      boolean start = entry.event().filter(one -> one.kind() == Kind.STARTED).isPresent();
      if (!known.isEmpty() && (start || !entry.id().orElse(known).equals(known))) {
        sections.add(new Section(writer));
      }
      Section section = sections.getLast();
      entry.id().ifPresent(id -> section.id = id);
      entry.name().ifPresent(name -> section.name = name);
      section.settings.putAll(entry.settings());
      entry.event().ifPresent(section.log::add);
    }
    return sections;
  }

  /// Whether any line was one of etcd's.
  boolean isOfEtcd() {
    return recognized;
  }

  List<Member> members() {
    List<Section> sections = new ArrayList<>();
    byWriter.forEach((writer, entries) -> sections.addAll(sections(writer, entries)));
    Map<String, Section> merged = new LinkedHashMap<>();
    for (Section section : sections) {
      Section all =
          merged.computeIfAbsent(
              section.id.isEmpty() ? section.name : section.id, _ -> new Section(section.name));
      all.id = section.id;
      all.name = section.name.equals(source) ? all.name : section.name;
      all.settings.putAll(section.settings);
      all.log.addAll(section.log);
    }
    if (merged.isEmpty() && recognized) {
      merged.put(source, new Section(source));
    }
    return merged.values().stream()
        .map(one ->
            new Member(
                one.id,
                one.name,
                false,
                List.of(),
                one.settings,
                Sample.NONE,
                LogEvent.inOrder(one.log)))
        .toList();
  }
}
