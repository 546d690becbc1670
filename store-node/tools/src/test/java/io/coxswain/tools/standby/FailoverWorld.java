package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.standby.BootstrapVerdict;
import io.coxswain.api.standby.PairState;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.apply.LoggedState;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.standby.PairTable.Match;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/// Two sites at any feature levels from 2 on, in which any command runs at any time, between crashes,
/// quorum recoveries, restores, rebuilt sites, corrupt members and [LateMessages]. A link that is cut
/// in one direction also stands for outdated credentials. Unlike [SwitchoverWorld], it may lose writes.
public final class FailoverWorld implements LongConsumer {
  private static final int STEPS = 250;

  /// Values of [UnreliableCluster#voters] with an intact majority.
  private static final List<String> VOTERS = List.of("0", "000", "100", "-00", "11000", "1-000");

  final Set<PairState> reached = EnumSet.noneOf(PairState.class);

  private final List<LoggedState> sites = new ArrayList<>();
  private final boolean[] cut = new boolean[2];
  private Random random = new Random(0);
  private Path directory = Path.of("");
  private PromotionModel model = new PromotionModel();
  private LateMessages late = new LateMessages();
  private long ids;

  /// Whether anything has happened since the last seed that may end the replication: a forced
  /// promotion, a fence, lost data or a lost cluster. Nothing else may make a new seed necessary.
  private boolean mayBeBroken;

  /// Whether calls fail at random, and other commands run between them.
  private boolean racing;

  private interface Command {
    void run() throws IOException;
  }

  @Override
  public void accept(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    model = new PromotionModel();
    late = new LateMessages();
    racing = false;
    ids = 0;
    Arrays.fill(cut, false);
    try (Scratch scratch = Scratch.createIn(Path.of(System.getProperty("java.io.tmpdir")))) {
      directory = scratch.directory();
      try {
        sites.add(newCluster());
        sites.add(newCluster());
        seed(1);
        for (int step = 0; step < STEPS; step++) {
          step(random.nextInt(2));
          checkBothSitesAgree();
          checkReplicationContinues();
        }
        settle();
      } finally {
        for (LoggedState site : sites) {
          site.close();
        }
        sites.clear();
      }
    } catch (IOException failed) {
      throw new AssertionError("a command failed without a fault", failed);
    }
  }

  private void step(int site) throws IOException {
    LoggedState cluster = sites.get(site);
    switch (random.nextInt(30)) {
      case 0, 1 -> cut[site] = random.nextInt(3) == 0;
      case 2 -> model.flush(cluster);
      case 3 -> damage(site);
      case 4, 5 -> {
        if (sites.get(1 - site).role().isPrimary() && !match(site).canReplicate()) {
          seed(site);
        }
      }
      case 6 -> force(site, random.nextBoolean());
      case 7, 8, 9 -> replicate(site);
      case 10 -> refuseAlarmedStandby(site);
      case 11 -> diverge(site);
      case 12, 13, 14 -> cluster.put("k" + random.nextInt(8), "v" + ++ids);
      case 15, 16, 17, 18, 19, 20 -> deliverLate(site);
      default -> {
        racing = true;
        anyCommand(site);
        racing = false;
      }
    }
  }

  private void deliverLate(int site) throws IOException {
    Optional<LateMessages.Message> chosen = late.choose(site, sites.get(site).level(), random);
    if (chosen.isPresent()) {
      late.deliver(chosen.get(), observed(site, chosen.get().consent()));
    }
  }

  private void damage(int site) throws IOException {
    LoggedState cluster = sites.get(site);
    switch (random.nextInt(6)) {
      case 0 -> cluster.crash();
      case 1 -> {
        LoggedState restored = newCluster();
        restored.restore(sites.get(random.nextInt(2)));
        replace(site, restored);
      }
      case 2 -> rebuild(site);
      default -> {
        if (cluster.level() == FeatureLevel.TWO) {
          cluster.raise(FeatureLevel.THREE, 0);
          model.flush(cluster);
        } else if (cluster.level() == FeatureLevel.THREE && random.nextBoolean()) {
          cluster.raise(FeatureLevel.FOUR, 0);
          model.flush(cluster);
        } else {
          mayBeBroken = true;
          model.recover(cluster, ++ids);
        }
      }
    }
  }

  private void rebuild(int site) throws IOException {
    PairMonitor monitor = new PairMonitor(pair(site, false));
    monitor.step();
    if (monitor.report().getBootstrap() == BootstrapVerdict.REMOTE_HAS_DATA) {
      assertThat(cut[site]).as("waits for a silent site").isFalse();
    } else {
      assertThat(cut[site] || sites.get(1 - site).revision() == 1).as("may bootstrap").isTrue();
      replace(site, newCluster());
    }
  }

  private void anyCommand(int site) {
    boolean consent = random.nextBoolean();
    succeeds(
        switch (random.nextInt(10)) {
          case 0 -> () -> promoter(site, consent).forcePromotion(Promoter.BUMP_REVISION, consent);
          case 1 -> promoter(site, true)::fenceLocal;
          case 2, 3, 4, 5 -> promoter(site, false)::switchOver;
          default -> replicator(site)::step;
        });
  }

  private void disturb() throws IOException {
    if (!racing) {
      return;
    }
    if (random.nextInt(primaries() == 0 ? 12 : 150) == 0) {
      throw new IOException("the connection was lost");
    }
    // Fences and forced promotions are conditional only from level 3.
    if (random.nextInt(25) == 0
        && sites.stream().noneMatch(site -> site.level() == FeatureLevel.TWO)) {
      racing = false;
      for (int left = random.nextInt(6); left >= 0; left--) {
        anyCommand(random.nextInt(2));
      }
      racing = true;
    }
  }

  private void force(int site, boolean consent) throws IOException {
    StandbyStatus local = sites.get(site).describe();
    StandbyStatus remote = sites.get(1 - site).describe();
    boolean promoted =
        succeeds(() -> promoter(site, consent).forcePromotion(Promoter.BUMP_REVISION, consent));
    if (cut[site]) {
      assertThat(promoted)
          .as("forced under silence")
          .isEqualTo(consent || !PairTable.isFenced(local));
    } else if (PairTable.isFenced(local)
        && PairTable.isPrimary(remote)
        && local.getState().getSuccessor() == remote.getIncarnation()) {
      assertThat(promoted).as("forced while its successor responds").isFalse();
    } else if (promoted && !PairTable.isPrimary(local)) {
      assertThat(sites.get(site).revision())
          .as("the revision after a forced promotion")
          .isGreaterThanOrEqualTo(remote.getRevision() + Promoter.BUMP_REVISION);
    }
  }

  private void replicate(int site) {
    long before = primaries();
    boolean healthy = succeeds(replicator(site)::step);
    if (cut[site]) {
      assertThat(primaries()).as("the primaries under silence").isEqualTo(before);
    } else if (primaries() == 2) {
      assertThat(healthy).as("healthy with two primaries").isFalse();
      assertThat(
              model.hasReplaced(sites.get(0), sites.get(1))
                  || model.hasReplaced(sites.get(1), sites.get(0)))
          .as("a replaced primary accepts writes")
          .isFalse();
    }
  }

  private void refuseAlarmedStandby(int site) throws IOException {
    if (catchesUp(site, replicator(site))) {
      RandomClient.setAlarm(sites.get(site), AlarmType.CORRUPT, true);
      succeeds(promoter(site, false)::switchOver);
      assertThat(sites.get(1 - site).role())
          .as("the primary of an alarmed standby")
          .isEqualTo(ClusterRole.PRIMARY);
      RandomClient.disarm(sites.get(site));
    }
  }

  /// The primary loses a replicated write, and reuses its index and revision in the same incarnation.
  private void diverge(int site) throws IOException {
    LoggedState primary = sites.get(1 - site);
    Pair pair = pair(site, false);
    Replicator running = new Replicator(pair, Optional.empty());
    if (!catchesUp(site, running)) {
      return;
    }
    model.flush(primary);
    primary.put("k", "lost");
    running.step();
    List<String> before = sites.get(site).content();
    boolean recovery = random.nextBoolean();
    primary.rollBack(recovery);
    primary.put("k", "reused");
    PairMonitor monitor = new PairMonitor(pair);
    for (int i = 0; !recovery && i < PairMonitor.CHECKS_PER_COMPARISON; i++) {
      succeeds(monitor::step);
    }
    primary.put("k", "later");
    succeeds(running::step);
    // The hashes are incomparable after this, so only the record can stop the replay.
    RandomClient.compact(primary);
    succeeds((sites.get(site).level() == FeatureLevel.TWO ? running : replicator(site))::step);
    assertThat(sites.get(site).content()).as("a diverged standby").isEqualTo(before);
    checkBothSitesAgree();
    seed(site);
  }

  private boolean catchesUp(int site, Replicator replicator) throws IOException {
    Match match = match(site);
    if (cut[site] || match.state() != PairState.FOLLOWING || !match.localIsSecond()) {
      return false;
    }
    assertThat(replicator.step()).isEqualTo(Replicator.Progress.CURRENT);
    assertThat(sites.get(site).content())
        .as("a current standby")
        .isEqualTo(sites.get(1 - site).content());
    return true;
  }

  private void checkBothSitesAgree() throws IOException {
    assertThat(match(0).state()).isEqualTo(match(1).state());
    reached.add(match(0).state());
  }

  private void checkReplicationContinues() throws IOException {
    Match match = match(0);
    assertThat(mayBeBroken || match.canReplicate())
        .as("an undamaged pair replicates, but %s", match.message())
        .isTrue();
  }

  /// The documented remedies lead from every state to a pair that can switch over.
  private void settle() throws IOException {
    Arrays.fill(cut, false);
    replicate(0);
    checkReplicationContinues();
    if (primaries() == 0) {
      promoter(0, true).forcePromotion(Promoter.BUMP_REVISION, true);
    } else if (primaries() == 2) {
      promoter(0, true).fenceLocal();
    }
    int standby = sites.get(0).role().isPrimary() ? 1 : 0;
    if (!match(standby).canReplicate()) {
      seed(standby);
    }
    assertThat(sites.get(1 - standby).put("last", "write")).isTrue();
    promoter(standby, false).switchOver();
    assertThat(sites.get(standby).content()).contains("last=write");
  }

  private void seed(int site) throws IOException {
    LoggedState standby = newCluster();
    replace(site, standby);
    standby.restore(sites.get(1 - site));
    standby.follow(sites.get(1 - site));
    model.seeded(standby, sites.get(1 - site));
    model.flush(standby);
    mayBeBroken = false;
  }

  private void replace(int site, LoggedState cluster) throws IOException {
    sites.set(site, cluster).close();
    mayBeBroken = true;
  }

  private LoggedState newCluster() throws IOException {
    LoggedState cluster =
        new LoggedState(
            Files.createTempDirectory(directory, "cluster"),
            ++ids,
            switch (random.nextInt(6)) {
              case 0 -> FeatureLevel.TWO;
              case 1, 2 -> FeatureLevel.THREE;
              default -> FeatureLevel.HIGHEST;
            });
    model.bootstrapped(cluster);
    model.flush(cluster);
    return cluster;
  }

  private long primaries() {
    return sites.stream().filter(site -> site.role().isPrimary()).count();
  }

  private Match match(int site) throws IOException {
    return PairTable.match(sites.get(site).describe(), sites.get(1 - site).describe());
  }

  private Replicator replicator(int site) {
    return new Replicator(pair(site, false), Optional.empty());
  }

  private Promoter promoter(int site, boolean consent) {
    return new Promoter(pair(site, consent), _ -> {});
  }

  private Pair pair(int site, boolean consent) {
    UnreliableCluster local = recorded(site, consent);
    local.disturbance = this::disturb;
    UnreliableCluster remote = recorded(1 - site, false);
    remote.disturbance =
        () -> {
          if (cut[site]) {
            throw new IOException("the link is cut");
          }
          disturb();
        };
    return local.pairedWith(remote);
  }

  /// A client whose changes may arrive again, or only after the call has failed.
  private UnreliableCluster recorded(int site, boolean consent) {
    UnreliableCluster cluster = observed(site, consent);
    cluster.voters = VOTERS.get(random.nextInt(VOTERS.size()));
    cluster.network =
        change -> {
          late.record(site, cluster.state, change, consent);
          if (racing && random.nextInt(20) == 0) {
            throw new IOException("the call has timed out");
          }
        };
    return cluster;
  }

  private UnreliableCluster observed(int site, boolean consent) {
    UnreliableCluster cluster = new UnreliableCluster(sites.get(site));
    UnreliableCluster.Observer promotions = model.observer(cluster.state, consent);
    cluster.observer =
        (before, change, after) -> {
          if (!PairTable.isPrimary(before) && PairTable.isPrimary(after)) {
            late.countPromotion(cluster.state);
          }
          mayBeBroken |= !before.getState().equals(after.getState()) && endsPair(site, change);
          promotions.changed(before, change, after);
        };
    return cluster;
  }

  /// Whether a change that takes effect in a site ends the replication. A demotion does so if it
  /// arrives after its successor was replaced, which the primary cannot know.
  private boolean endsPair(int site, StandbyChange change) throws IOException {
    return change.hasForce()
        || change.hasFence()
        || (change.hasDemote()
            && change.getDemote().getSuccessor()
                != sites.get(1 - site).describe().getIncarnation());
  }

  private static boolean succeeds(Command command) {
    try {
      command.run();
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
