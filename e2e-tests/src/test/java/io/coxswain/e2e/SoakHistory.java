package io.coxswain.e2e;

import static java.lang.Long.parseLong;

import io.coxswain.history.LeaseHistory;
import io.coxswain.history.RegisterHistory;
import io.coxswain.history.RegisterHistory.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Checks the records of the Go application in `tools/workloads/soak`. Thread-safe.
final class SoakHistory {
  private final RegisterHistory registers = new RegisterHistory();
  private final LeaseHistory leases = new LeaseHistory();
  private final Map<String, Watch> watches = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private final Map<String, Integer> failures = new TreeMap<>();

  /// A read can return the value of a write that has no record yet, so it waits for the next one.
  private final List<Operation> pendingReads = new ArrayList<>();

  /// The values that the current audit has read, which every watch must have delivered by its end.
  private final Map<String, Long> stored = new HashMap<>();

  private String awaiting = "nothing";
  private int audits;
  private long events;

  private static final class Watch {
    final Map<String, Long> versions = new HashMap<>();
    long revision;
  }

  synchronized void add(String line) {
    String[] field = line.split(" ", -1);
    String rest = line.substring(line.indexOf(' ') + 1);
    switch (field[0]) {
      case "write" -> {
        registers.add(operation(Operation.Kind.WRITE, field, Boolean.parseBoolean(field[5])));
        pendingReads.forEach(registers::add);
        pendingReads.clear();
      }
      case "read" -> pendingReads.add(operation(Operation.Kind.READ, field, true));
      case "renewed" ->
          leases.add(
              new LeaseHistory.Renewal(
                  parseLong(field[1]), parseLong(field[2]), parseLong(field[3])));
      case "expired" ->
          leases.add(
              new LeaseHistory.Sight(
                  parseLong(field[1]), parseLong(field[2]), parseLong(field[3]), false));
      case "listed" -> watch(field[1]).versions.put(field[2], parseLong(field[3]));
      case "event" -> addEvent(line, field);
      case "stored" -> stored.put(field[1], parseLong(field[2]));
      case "failed" -> failures.merge(rest, 1, Integer::sum);
      case "awaiting" -> awaiting = rest;
      case "audited" -> endAudit();
      default -> violations.add("unexpected output: " + line);
    }
  }

  private static Operation operation(Operation.Kind kind, String[] field, boolean known) {
    return new Operation(
        field[1], kind, parseLong(field[2]), parseLong(field[3]), parseLong(field[4]), known);
  }

  private Watch watch(String name) {
    return watches.computeIfAbsent(name, _ -> new Watch());
  }

  private void addEvent(String line, String[] field) {
    Watch watch = watch(field[1]);
    long version = parseLong(field[4]);
    long revision = parseLong(field[5]);
    long previous = watch.versions.getOrDefault(field[2], 0L);
    if (parseLong(field[3]) != version) {
      violations.add("a write was lost or repeated, or a lock had two holders: " + line);
    }
    if (version != previous + 1 || revision <= watch.revision) {
      violations.add(
          "a watch skipped or repeated an event after version %d and revision %d: %s"
              .formatted(previous, watch.revision, line));
    }
    watch.versions.put(field[2], version);
    watch.revision = revision;
    events++;
  }

  private void endAudit() {
    watches.forEach((name, watch) ->
        stored.forEach((key, value) -> {
          if (watch.versions.getOrDefault(key, 0L) < value) {
            violations.add("the watch %s missed version %d of %s".formatted(name, value, key));
          }
        }));
    stored.clear();
    audits++;
  }

  synchronized int audits() {
    return audits;
  }

  /// What the current audit waits for.
  synchronized String awaiting() {
    return awaiting;
  }

  synchronized List<String> violations() {
    return Stream.of(violations, registers.violations(), leases.violations())
        .flatMap(List::stream)
        .toList();
  }

  /// The number of failed calls by kind and error, since the last call of this method.
  synchronized Map<String, Integer> takeFailures() {
    Map<String, Integer> taken = new TreeMap<>(failures);
    failures.clear();
    return taken;
  }

  @Override
  public synchronized String toString() {
    return "%d writes, %d reads, %d events"
        .formatted(registers.acknowledgedWrites(), registers.reads(), events);
  }
}
