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
  double jitter;
  double loss;
  double sync = 2;
  Tail pauses = Tail.NONE;
  Tail contactDelays = Tail.NONE;
  double timerShare;

  /// These have `oddRoundTrip` and `oddPauses` instead.
  String odd = "";

  double oddRoundTrip = 5000;
  Tail oddPauses = Tail.NONE;
  String down = "";
  boolean disturbed;
  Optional<String> deposed = Optional.empty();
  long uptimeMillis;
  TempoBounds bounds = TempoBounds.of(0, 0, Profile.STANDARD);
  Timing current = new Timing(100, 1000, 100);
  final List<String> changes = new ArrayList<>();
  private TempoMemory memory =
      new TempoMemory(0, 0, 60_000, new TempoMemory.Penalty(0, 0, 0), Set.of());

  static Tail twice(double millis) {
    return new Tail(millis, millis, 0, 0, 0);
  }

  TempoPlan look() {
    uptimeMillis += ROUND_MILLIS;
    TempoPlan plan =
        TempoPlanner.plan(
            new TempoInput(measurements(), current, bounds, disturbed, deposed, ROUND_MILLIS),
            memory);
    deposed = Optional.empty();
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
    List<MemberMeasurement> members = new ArrayList<>();
    for (String from : up) {
      members.add(
          new MemberMeasurement(
              from,
              uptimeMillis,
              sync,
              odd.contains(from) ? oddPauses : pauses,
              contactDelays,
              timerShare));
      for (String to : up) {
        if (!from.equals(to)) {
          links.add(
              new LinkMeasurement(
                  from,
                  to,
                  odd.contains(from) || odd.contains(to) ? oddRoundTrip : roundTrip,
                  jitter,
                  loss,
                  0));
        }
      }
    }
    return new Measurements(Optional.of(up.getFirst()), Set.copyOf(all), links, members);
  }
}
