package io.coxswain.trials.scenario;

import io.coxswain.harness.Programs;
import io.coxswain.history.KvHistory;
import io.coxswain.history.LeaseHistory;
import io.coxswain.history.kv.EventHistory;
import io.coxswain.history.kv.Verdict;
import io.coxswain.trials.Report;
import io.coxswain.trials.TrialFailed;
import io.coxswain.trials.Workplace;
import io.coxswain.trials.faults.AdminFaults;
import io.coxswain.trials.faults.Fault;
import io.coxswain.trials.faults.FaultPage;
import io.coxswain.trials.faults.HostFaults;
import io.coxswain.trials.faults.LinkFaults;
import io.coxswain.trials.faults.Members;
import io.coxswain.trials.faults.Nemesis;
import io.coxswain.trials.faults.ProcessFaults;
import io.coxswain.trials.workload.Chronicle;
import io.coxswain.trials.workload.Clients;
import io.coxswain.trials.workload.LeaseHolders;
import io.coxswain.trials.workload.Leases;
import io.coxswain.trials.workload.PassingWatches;
import io.coxswain.trials.workload.Watchers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import picocli.CommandLine.Option;

/// Members under everything at once: killed, paused, starved, cut off, slowed down, with slow and broken disks and
/// jumping clocks, replaced, while clients write and read.
///
/// ```
/// testing/trials/chaos [--minutes 3] [--members 3] [--seed S] [--only FAULT]
/// ```
public final class Chaos extends Trial {
  private static final Clients.Load LOAD = new Clients.Load("key/", 8, 4, 5);
  private static final int WATCHERS = 3;
  private static final int PASSERS_BY = 4;
  private static final int LEASE_HOLDERS = 4;

  /// So few entries are kept that a member which was away needs a snapshot. Nobody is kept from changing members while
  /// links are bad: what must hold then is not up to that check.
  private static final List<String> FLAGS =
      List.of(
          "--heartbeat-interval=50",
          "--election-timeout=500",
          "--snapshot-count=500",
          "--snapshot-catchup-entries=100",
          "--strict-reconfig-check=false",
          "--log-level=warn");

  @Option(names = "--minutes")
  long minutes = 3;

  @Option(names = "--members")
  int size = 3;

  @Option(names = "--seed")
  long seed = System.nanoTime();

  @Option(names = "--only")
  String only = "";

  @Override
  String advice() {
    return "Again: testing/trials/chaos --members %d --minutes %d --seed %d"
        .formatted(size, minutes, seed);
  }

  @Override
  void run() throws Exception {
    requireAtLeast("--minutes", minutes, 1);
    requireAtLeast("--members", size, 3);
    Duration time = Duration.ofMinutes(minutes);
    System.out.printf("chaos: %d members, %s, --seed %d%n", size, time, seed);
    Path home = Workplace.fresh();
    RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    Optional<Path> library = library(report);
    try (Members members =
        new Members(new Members.Plan(size, FLAGS, library), name -> home.resolve(name))) {
      members.startAll();
      members.cluster().settle();
      report.say("the members have settled");
      KvHistory history = new KvHistory();
      LeaseHistory leases = new LeaseHistory();
      Chronicle chronicle = new Chronicle();
      Clients clients = new Clients(members.all(), LOAD, history);
      Watchers watchers = new Watchers(members.all(), WATCHERS, history);
      PassingWatches passing =
          new PassingWatches(members.all(), PASSERS_BY, LOAD.prefix(), history);
      LeaseHolders holders = new LeaseHolders(members.all(), LEASE_HOLDERS, leases);
      try (clients;
          watchers;
          passing;
          holders) {
        Nemesis nemesis =
            new Nemesis(
                members,
                only(only, faults(library.isPresent(), chronicle)),
                only(only, alone(library.isPresent(), report)),
                random,
                report::say);
        nemesis.rage(time);
        report.say("the faults are over: " + nemesis.inflicted());
      }
      members.cluster().settle();
      Leases.awaitEnd(members.cluster());
      long revision = members.cluster().settle();
      report.say(
          "%d writes acknowledged, %d reads, %d requests of unknown fate; all members are equal at revision %d"
              .formatted(clients.writes(), clients.reads(), clients.unknown(), revision));
      chronicle.catchUp(members.all().getFirst());
      judge(history, leases, chronicle.history(), report);
    }
  }

  private static void judge(
      KvHistory history, LeaseHistory leases, EventHistory events, Report report) {
    Verdict verdict = history.judge(events);
    report.say(
        "judged %d operations, %d watches, %d looks at leases (%d expired), %d events, compacted up to %d"
            .formatted(
                history.operations().size(),
                history.watches().size(),
                leases.looks(),
                leases.expired(),
                events.events().size(),
                events.compactRevision()));
    TrialFailed.unlessRight("the history", verdict);
    Leases.judge(leases, events.events());
  }

  private static Optional<Path> library(Report report) throws IOException, InterruptedException {
    if (Programs.has("cc")) {
      return Optional.of(FaultPage.library());
    }
    report.say("no C compiler (cc) on the PATH: disks stay fast and whole, and clocks right");
    return Optional.empty();
  }

  /// Those of one name, or all if none is given.
  private static List<Fault> only(String name, List<Fault> faults) {
    return faults.stream().filter(fault -> name.isEmpty() || fault.name().equals(name)).toList();
  }

  private static List<Fault> faults(boolean preloaded, Chronicle chronicle) {
    List<Fault> faults = new ArrayList<>(ProcessFaults.kills());
    faults.addAll(ProcessFaults.pauses());
    faults.addAll(LinkFaults.all());
    faults.addAll(AdminFaults.all());
    faults.add(AdminFaults.compaction(chronicle));
    if (preloaded) {
      faults.addAll(HostFaults.all());
    }
    return faults;
  }

  private static List<Fault> alone(boolean preloaded, Report report) {
    List<Fault> alone =
        new ArrayList<>(
            List.of(
                AdminFaults.replacement(), AdminFaults.replacementUnderFaults(preloaded, report)));
    if (preloaded) {
      alone.add(HostFaults.brokenDisk());
    }
    return alone;
  }
}
