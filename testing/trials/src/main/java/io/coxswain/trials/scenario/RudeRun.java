package io.coxswain.trials.scenario;

import io.coxswain.harness.HarnessFailure;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.SpeedTargets;
import io.coxswain.trials.Report;
import io.coxswain.trials.TrialFailed;
import io.coxswain.trials.Workplace;
import io.coxswain.trials.faults.Members;
import io.coxswain.trials.faults.MemoryLimit;
import io.coxswain.trials.workload.LatencyLoad;
import io.coxswain.trials.workload.ManyKeys;
import io.coxswain.trials.workload.RudeCase;
import io.coxswain.trials.workload.RudeClient;
import io.coxswain.trials.workload.RudeTally;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/// Three members of one program, each held to a limit of memory, and what clients without manners do to them.
final class RudeRun implements AutoCloseable {
  /// Besides the memory all is as it comes, but for what would end the load: the quota.
  private static final List<String> FLAGS = List.of("--quota-backend-bytes=8589934592");

  private static final Duration CATCH_UP_MAX = Duration.ofMinutes(15);

  /// Log lines that no client may cause. A member can survive them, and lose only a request, a connection or a buffer.
  private static final Pattern TROUBLE =
      Pattern.compile(
          "Cannot reserve|OutOfMemoryError|OutOfDirectMemoryError|LEAK:|bug in the store");

  private static final int SMALL_BYTES = 256;
  private static final int SMALL_CLIENTS = 4;
  private static final int AT_ONCE_MAX = 3;

  private final String label;
  private final MemoryLimit limit;
  private final RudeCase.Size size;
  private final SplittableRandom random;
  private final Report report;
  private Members members;
  private int clusters;
  private long term;

  /// One case alone.
  ///
  /// @param others small puts of other clients meanwhile; empty if a member ended
  record Row(RudeCase played, String outcome, Optional<LatencyLoad.Result> others) {}

  RudeRun(String label, MemoryLimit limit, RudeCase.Size size, long seed, Report report)
      throws Exception {
    this.label = label;
    this.limit = limit;
    this.size = size;
    this.random = new SplittableRandom(seed);
    this.report = report;
    this.members = start();
  }

  private Members start() throws Exception {
    Path home = Workplace.path().resolve(label + clusters++);
    Members started =
        new Members(
            new Members.Plan(3, FLAGS, Optional.empty(), Optional.of(limit)),
            name -> home.resolve(name));
    started.startAll();
    started.cluster().settle();
    term = leaderOf(started).status().getRaftTerm();
    RudeTally tally = new RudeTally();
    var _ = new RudeClient(leaderOf(started), random.split(), size.values(), tally).fills();
    if (tally.acknowledgedBytes() < size.bytes()) {
      throw new TrialFailed("large values, put one after the other, were refused: " + tally);
    }
    return started;
  }

  private static MemberProcess leaderOf(Members members) throws InterruptedException {
    members.cluster().awaitLeader();
    return members.cluster().leader().orElseThrow();
  }

  /// Plays each case alone, and goes on with a new cluster where a member ended.
  List<Row> playOneByOne(List<RudeCase> cases) throws Exception {
    List<Row> rows = new ArrayList<>();
    for (RudeCase each : cases) {
      try {
        rows.add(playAlone(each));
      } catch (HarnessFailure ended) {
        String words = String.valueOf(ended.getMessage()).lines().findFirst().orElse("");
        report.say("%s: %-12s %s".formatted(label, each.name(), words));
        rows.add(new Row(each, words, Optional.empty()));
        close();
        members = start();
      }
    }
    return rows;
  }

  /// Plays one case while other clients write small values.
  ///
  /// @throws TrialFailed if a member ends, doesn't come to itself, or does what it may do to nobody
  Row playAlone(RudeCase played) throws InterruptedException {
    RudeTally tally = new RudeTally();
    MemberProcess member = any();
    long begin = System.nanoTime();
    LatencyLoad.Result others = withOthers(() -> played.play(member, random.split(), size, tally));
    String outcome = "%.1f s, %s".formatted((System.nanoTime() - begin) / 1e9, tally);
    report.say(
        "%s: %-12s at %s: %s; others: %s"
            .formatted(label, played.name(), member.name(), outcome, others));
    judge(tally, others);
    return new Row(played, outcome, Optional.of(others));
  }

  /// Plays several cases at once, again and again.
  ///
  /// @param bytes how many have to be acknowledged in large puts before it ends
  void playTogether(List<RudeCase> cases, Duration time, long bytes) throws InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    long lastEnd = end + CATCH_UP_MAX.toNanos();
    RudeTally all = new RudeTally();
    LatencyLoad.Result others =
        withOthers(() -> {
          while (all.acknowledgedBytes() < bytes || System.nanoTime() - end < 0) {
            if (System.nanoTime() - lastEnd > 0) {
              throw new TrialFailed(
                  "only %d of %d MiB were acknowledged"
                      .formatted(all.acknowledgedBytes() >> 20, bytes >> 20));
            }
            playSome(cases, all);
            members.requireAlive();
          }
        });
    report.say(
        "%s: %d MiB acknowledged, %s; others: %s"
            .formatted(label, all.acknowledgedBytes() >> 20, all, others));
    judge(all, others);
  }

  private void judge(RudeTally tally, LatencyLoad.Result others) {
    tally.requireNoComplaint();
    if (others.failed() > others.stalled()) {
      throw new TrialFailed("others, who write small values, had to suffer: " + others);
    }
    SpeedTargets.OF_THIS_RUN.noStalls("small writes", others.stalledPerClient());
    requireNoTrouble();
  }

  private void requireNoTrouble() {
    for (MemberProcess member : members.all()) {
      member
          .firstLogLineWith(TROUBLE)
          .ifPresent(line -> {
            throw new TrialFailed("%s is in trouble: %s".formatted(member.name(), line));
          });
    }
  }

  private void playSome(List<RudeCase> cases, RudeTally all) {
    List<RudeCase> some = new ArrayList<>(cases);
    Collections.shuffle(some, new Random(random.nextLong()));
    some.subList(Math.min(some.size(), 1 + random.nextInt(AT_ONCE_MAX)), some.size()).clear();
    if (cases.contains(RudeCase.PUTS) && !some.contains(RudeCase.PUTS)) {
      some.add(RudeCase.PUTS);
    }
    List<MemberProcess> targets = some.stream().map(_ -> any()).toList();
    List<SplittableRandom> seeds = some.stream().map(_ -> random.split()).toList();
    RudeClient.together(
        some.size(), i -> some.get(i).play(targets.get(i), seeds.get(i), size, all));
  }

  private LatencyLoad.Result withOthers(Runnable rudeness) throws InterruptedException {
    LatencyLoad others =
        new LatencyLoad(leaderOf(members).clientPort(), SMALL_CLIENTS, SMALL_BYTES);
    LatencyLoad.Result result;
    try {
      rudeness.run();
      members.cluster().awaitLeader();
    } finally {
      result = others.end();
    }
    return result;
  }

  private void countElections() throws InterruptedException {
    long elections = leaderOf(members).status().getRaftTerm() - term;
    SpeedTargets.OF_THIS_RUN.atMost(label + ": elections while all members ran", elections, 0, 10);
  }

  /// Small keys until memory has no room for more, then a restart with all of them, then room again.
  void fillMemoryWithKeys() throws Exception {
    ManyKeys keys = new ManyKeys(leaderOf(members));
    long written = keys.untilRefused();
    report.say("%s: %d keys were written until the next was refused".formatted(label, written));
    restart();
    keys = new ManyKeys(leaderOf(members));
    keys.makeRoom();
    requireNoTrouble();
    report.say(label + ": keys are deleted, and writes are taken again");
  }

  /// What a member has met once it meets again at its next start. Nobody else may have led before that.
  void restart() throws IOException, InterruptedException {
    countElections();
    long before = leaderOf(members).readIndex();
    for (MemberProcess member : members.all()) {
      member.kill();
    }
    members.startAll();
    long now = members.cluster().settle();
    if (now < before) {
      throw new TrialFailed("revision %d was acknowledged, %d is left".formatted(before, now));
    }
    requireNoTrouble();
    term = leaderOf(members).status().getRaftTerm();
    report.say(label + ": all are back after kill -9, with equal data");
  }

  private MemberProcess any() {
    return members.all().get(random.nextInt(members.all().size()));
  }

  @Override
  public void close() throws IOException {
    members.close();
    MemoryLimit.removeAll();
  }
}
