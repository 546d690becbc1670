package io.coxswain.e2e;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// One round of the soak: a piece of routine work, and the faults that overlap with it.
///
/// @param number from 1
record SoakRound(int number, Work work, List<Injection> injections) {
  static final int LEADER = -1;

  /// Only the first rounds of each cycle restart members, so that a leak has time to show.
  static final int RESTARTING_ROUNDS = 15;

  static final int CYCLE_ROUNDS = 45;

  private static final int OFFSET_SECONDS_MAX = 60;
  private static final int DURATION_SECONDS_MIN = 10;
  private static final int DURATION_SECONDS_MAX = 60;

  enum Impact {
    /// The three members keep running.
    NONE,
    RESTART,
    /// One node's members can lose their data.
    DATA_LOSS
  }

  enum Work {
    UPGRADE(Impact.RESTART),
    CHANGE_MEMORY(Impact.RESTART),
    SCALE_OUT_AND_IN(Impact.NONE),
    EXPAND_VOLUMES(Impact.NONE),
    RENEW_CERTIFICATES(Impact.NONE);

    final Impact impact;

    Work(Impact impact) {
      this.impact = impact;
    }
  }

  enum Fault {
    VOLUME_LOST(Impact.DATA_LOSS),
    NODE_LOST(Impact.DATA_LOSS),
    POD_DELETED(Impact.RESTART),
    POD_CRASHED(Impact.RESTART),
    NODE_DRAINED(Impact.RESTART),
    OPERATOR_CRASHED(Impact.RESTART),
    NODE_DISCONNECTED(Impact.NONE),
    PEER_LINKS_CUT(Impact.NONE),
    SLOW_DISK(Impact.NONE),
    FULL_DISK(Impact.NONE),
    PAUSES(Impact.NONE),
    S3_OUTAGE(Impact.NONE),
    API_OUTAGE(Impact.NONE);

    final Impact impact;

    Fault(Impact impact) {
      this.impact = impact;
    }
  }

  /// @param member the ordinal of the member that is hit, or whose node is; or [#LEADER]
  /// @param offsetSeconds from the start of the work
  record Injection(Fault fault, int member, int offsetSeconds, int durationSeconds) {
    @Override
    public String toString() {
      return "%s (%s, after %d s, for %d s)"
          .formatted(
              fault,
              member == LEADER ? "leader" : "member " + member,
              offsetSeconds,
              durationSeconds);
    }
  }

  /// The first round is the upgrade. No round has two faults that lose data, because they could hit a majority.
  static SoakRound draw(long seed, int number) {
    RandomGenerator random = new SplittableRandom(seed * 1_000_003 + number);
    boolean restarts = (number - 1) % CYCLE_ROUNDS < RESTARTING_ROUNDS;
    List<Work> works =
        Arrays.stream(Work.values())
            .filter(work -> (work == Work.UPGRADE) == (number == 1))
            .filter(work -> restarts || work.impact == Impact.NONE)
            .toList();
    List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
    faults.removeIf(fault -> !restarts && fault.impact != Impact.NONE);
    faults.remove(random.nextBoolean() ? Fault.VOLUME_LOST : Fault.NODE_LOST);
    Collections.shuffle(faults, random);
    List<Injection> injections =
        faults.subList(0, random.nextInt(2, 5)).stream()
            .map(fault ->
                new Injection(
                    fault,
                    random.nextInt(LEADER, 3),
                    random.nextInt(OFFSET_SECONDS_MAX),
                    random.nextInt(DURATION_SECONDS_MIN, DURATION_SECONDS_MAX)))
            .toList();
    return new SoakRound(number, works.get(random.nextInt(works.size())), injections);
  }

  @Override
  public String toString() {
    return injections.stream()
        .map(Injection::toString)
        .collect(Collectors.joining(", ", "round %d: %s with ".formatted(number, work), ""));
  }
}
