package io.coxswain.tempo;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Voters named by letters, of which the first leads, with a planner that looks at them every two seconds. On a quiet local network at first.
final class Cluster {
  private static final long ROUND_MILLIS = 2000;

  String voters = "abc";
  double roundTrip = 0.5;
  double sync = 2;
  boolean leases;

  /// These have `oddRoundTrip` instead.
  String odd = "";

  double oddRoundTrip = 5000;
  String down = "";
  Set<String> spare = Set.of();
  boolean disturbed;
  TempoBounds bounds = TempoBounds.of(0, 0, Profile.STANDARD);
  Timing current = new Timing(100, 1000, 100);
  final List<String> changes = new ArrayList<>();
  private TempoMemory memory = new TempoMemory(0, 0, 0, 60_000, TempoMemory.Hold.NONE, Set.of());
  private List<Stall> stalls = new ArrayList<>();

  /// The leader has just had a stall.
  void stall(Stall.Kind kind, long millis) {
    stalls.addFirst(new Stall(kind, "a", millis, 0));
    if (stalls.size() > 32) {
      stalls.removeLast();
    }
  }

  /// Stalls that follow each other at an interval, with the planner running.
  void stalls(int count, int secondsApart, Stall.Kind kind, long millis) {
    for (int i = 0; i < count; i++) {
      stall(kind, millis);
      seconds(secondsApart);
    }
  }

  void forgetStalls() {
    stalls = new ArrayList<>();
  }

  TempoPlan look() {
    stalls.replaceAll(
        one -> new Stall(one.kind(), one.leader(), one.millis(), one.ageMillis() + ROUND_MILLIS));
    TempoPlan plan =
        TempoPlanner.plan(
            new TempoInput(measurements(), current, bounds, disturbed, ROUND_MILLIS), memory);
    memory = plan.memory();
    plan.change()
        .ifPresent(change -> {
          current = change.timing();
          changes.add(current.heartbeatMillis() + "/" + current.electionMillis());
        });
    return plan;
  }

  void seconds(int count) {
    for (int i = 0; i < count * 1000L / ROUND_MILLIS; i++) {
      look();
    }
  }

  void minutes(int count) {
    seconds(60 * count);
  }

  private Measurements measurements() {
    List<String> all = List.of(voters.split("", voters.length()));
    List<String> up = all.stream().filter(name -> !down.contains(name)).toList();
    List<LinkMeasurement> links = new ArrayList<>();
    for (String from : up) {
      for (String to : up) {
        if (!from.equals(to)) {
          links.add(
              new LinkMeasurement(
                  from, to, odd.contains(from) || odd.contains(to) ? oddRoundTrip : roundTrip));
        }
      }
    }
    return new Measurements(
        Optional.of(up.getFirst()), Set.copyOf(all), spare, links, stalls, sync, leases);
  }
}
