package io.coxswain.trials.versions;

import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.Release;
import io.coxswain.trials.Report;
import io.coxswain.trials.TrialFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The steps that take one cluster from a release to this checkout and back, under a [CheckedLoad].
public final class UpgradeRun implements AutoCloseable {
  private final Release release;
  private final Build old;
  private final Build main = Build.ofCheckout();
  private final Path home;
  private final Report report;
  private final MixedCluster cluster;
  private final ClusterFeatureLevel level;
  private final BackupAgent agent;
  private int oldLevel;
  private List<String> users = List.of();
  private List<String> leases = List.of();
  private int round = 1;

  /// Prepares the cluster without starting it.
  public UpgradeRun(Release release, Build old, Path home, Report report) throws IOException {
    this.release = release;
    this.old = old;
    this.home = Files.createDirectories(home);
    this.report = report;
    Path key = Files.writeString(home.resolve("key"), "0123456789abcdef".repeat(2));
    // Unlike a simple token, a JWT stays valid when a member restarts.
    List<String> authFlags =
        List.of("--bcrypt-cost=4", "--auth-token=jwt,sign-method=HS256,ttl=1h,priv-key=" + key);
    cluster = MixedCluster.ofReleases(home, release.hasUsersAndBackups() ? authFlags : List.of());
    level = new ClusterFeatureLevel(cluster);
    agent = new BackupAgent(home.resolve("agent"), cluster.members(), Optional.of(key));
  }

  /// Upgrades the cluster. Before the feature level is raised, it rolls back and upgrades again if
  /// the release allows that.
  public void run() throws IOException, InterruptedException {
    bootstrap();
    try (CheckedLoad load = new CheckedLoad(cluster)) {
      load.awaitProgress();
      upgradeWithSnapshots(load);
      if (release.isRollbackTarget()) {
        rollBack(load);
        restart(member(0), main, load);
        restart(member(1), main, load);
        restart(member(2), main, load);
        switchAgent(main);
      }
      raiseLevel(load);
      report.say("the history is correct: " + load.finish());
    }
    if (release.hasUsersAndBackups()) {
      requireWholeArchive();
    }
  }

  private void bootstrap() throws IOException, InterruptedException {
    cluster.bootstrap(old, old, old);
    oldLevel = ClusterFeatureLevel.supportedBy(member(0));
    level.await(oldLevel);
    var _ = SampleData.writeKeys(member(0), round++);
    leases = member(0).content().leases();
    if (release.hasUsersAndBackups()) {
      SampleData.enableAuth(member(0));
      users = member(0).content().users();
      for (MemberProcess member : cluster.members()) {
        SampleData.logIn(member);
      }
      cluster.setArchiver(agent::awaitArchived);
    }
    report.say("three members run " + old);
    switchAgent(old);
  }

  private void upgradeWithSnapshots(CheckedLoad load) throws IOException, InterruptedException {
    restartBehind(member(0), main, old, load);
    load.compact(member(0));
    restart(member(1), main, load);
    restartBehind(member(2), old, main, load);
    if (hasHigherLevel()) {
      level.requireRaiseRefused(member(0), member(2));
      report.say("the feature level cannot be raised while m2 runs " + old);
    }
    restart(member(2), main, load);
    switchAgent(main);
  }

  /// The agent of main writes a snapshot and the Raft log of the rollback, and the release's agent continues that archive.
  private void rollBack(CheckedLoad load) throws IOException, InterruptedException {
    level.require(oldLevel);
    load.compact(member(1));
    agent.takeSnapshot("by-main");
    long beforeSave = cluster.retry("a read", member(0)::readIndex);
    Path saved = Restores.saveSnapshot(member(0), home.resolve("saved-by-main.db"));
    restartBehind(member(0), old, main, load);
    restart(member(1), old, load);
    restart(member(2), old, load);
    switchAgent(old);
    load.awaitProgress();
    long archived = cluster.retry("a read", member(0)::readIndex);
    agent.awaitArchived(Instant.now());
    Restores restores = new Restores(old, home);
    try (MemberProcess restored = restores.ofArchive("archive-by-both", agent)) {
      requireStateOfCluster(restored, archived);
    }
    try (MemberProcess restored = restores.ofFile("snapshot-by-main", saved)) {
      requireStateOfCluster(restored, beforeSave);
    }
    report.say(old + " restores the archive and the snapshot file that main wrote");
  }

  private void raiseLevel(CheckedLoad load) throws IOException, InterruptedException {
    level.require(oldLevel);
    if (!hasHigherLevel()) {
      report.say("main has the feature level of %s, so there is none to raise".formatted(old));
      return;
    }
    int newLevel = ClusterFeatureLevel.supportedBy(member(0));
    level.raise(main, home);
    level.require(newLevel);
    report.say("the feature level is " + newLevel);

    // Without the flush, the old version would exit at the entry of the raise before it meets a
    // peer.
    cluster.flush();
    MemberProcess member = member(2);
    long id = member.status().getHeader().getMemberId();
    cluster.stop(member);
    if (release.hasLevelTwo()) {
      level.requireFormatTooNew(member, old);
    } else {
      level.requireRejected(member, old, id);
    }
    cluster.start(member, main);
    requireSnapshotsFrom(member, Set.of());
    exercise(member, load);
    level.require(newLevel);
    report.say(
        "m2 cannot rejoin with %s, and it rejoins with main and its own data".formatted(old));
  }

  private boolean hasHigherLevel() {
    return ClusterFeatureLevel.supportedBy(member(0)) > oldLevel;
  }

  /// Replays the Raft log that all agents archived, from the first snapshot on.
  private void requireWholeArchive() throws IOException, InterruptedException {
    List<String> expected = member(0).content().data(true);
    agent.awaitArchived(Instant.now());
    try (MemberProcess restored =
        new Restores(main, home)
            .ofArchive(
                "whole-archive",
                agent,
                "--backup=" + agent.backups().getFirst().getId(),
                "--revision=" + member(0).readIndex())) {
      requireEqual("The content of the restored archive", expected, restored.content().data(true));
    }
    report.say("the first snapshot and the archived Raft log restore the cluster's final state");
  }

  private void restart(MemberProcess member, Build build, CheckedLoad load)
      throws IOException, InterruptedException {
    cluster.restart(member, build);
    exercise(member, load);
    report.say("%s runs %s".formatted(member.name(), build));
  }

  /// Restarts a member that needs a snapshot, which must come from a member of the build `sender`.
  private void restartBehind(MemberProcess member, Build build, Build sender, CheckedLoad load)
      throws IOException, InterruptedException {
    cluster.stop(member);
    cluster.leaveBehind(member);
    cluster.start(member, build);
    requireSnapshotsFrom(member, Set.of(sender));
    exercise(member, load);
    report.say("%s runs %s, with a snapshot from %s".formatted(member.name(), build, sender));
  }

  private void requireSnapshotsFrom(MemberProcess member, Set<Build> expected)
      throws IOException, InterruptedException {
    Set<Build> senders = cluster.snapshotSenders(member);
    if (!senders.equals(expected)) {
      throw new TrialFailed(
          "%s has received snapshots from %s instead of %s."
              .formatted(member.name(), senders, expected));
    }
  }

  /// Proposes every kind of write through a restarted member, and checks its data.
  private void exercise(MemberProcess member, CheckedLoad load) throws InterruptedException {
    if (release.hasUsersAndBackups()) {
      SampleData.logIn(member);
    }
    var _ =
        cluster.retry(
            "writes through " + member.name(), () -> SampleData.writeKeys(member, round++));
    load.awaitProgress();
    cluster.requireEqualHashes();
    // Under a newer leader, a member of release 0.1 lists no keys of a lease (docs/upgrade.md).
    if (release.format() > 1 || cluster.buildOf(member).equals(main)) {
      requireUsersAndLeases(member);
    }
  }

  private void requireStateOfCluster(MemberProcess restored, long revision)
      throws InterruptedException {
    // The restored member expires the clients' leases, so its later revisions are its own.
    int expected = member(0).hash(revision).getHash();
    if (restored.readIndex() < revision || restored.hash(revision).getHash() != expected) {
      throw new TrialFailed(
          "%s differs from the cluster at revision %d.".formatted(restored.name(), revision));
    }
    requireUsersAndLeases(restored);
  }

  private void requireUsersAndLeases(MemberProcess member) throws InterruptedException {
    List<String> found = cluster.retry("the leases of " + member.name(), member.content()::leases);
    requireEqual(
        "The first leases of " + member.name(),
        leases,
        found.stream().filter(leases::contains).toList());
    if (release.hasUsersAndBackups()) {
      requireEqual(
          "The users of " + member.name(),
          users,
          cluster.retry("the users of " + member.name(), member.content()::users));
    }
  }

  private static void requireEqual(String what, List<String> expected, List<String> found) {
    if (!found.equals(expected)) {
      throw new TrialFailed(
          "%s: missing %s, unexpected %s"
              .formatted(what, firstFew(expected, found), firstFew(found, expected)));
    }
  }

  private static List<String> firstFew(List<String> lines, List<String> without) {
    return lines.stream().filter(Predicate.not(Set.copyOf(without)::contains)).limit(5).toList();
  }

  private void switchAgent(Build build) throws IOException, InterruptedException {
    if (release.hasUsersAndBackups()) {
      agent.switchTo(build);
      report.say("the backup agent runs " + build);
    }
  }

  private MemberProcess member(int index) {
    return cluster.members().get(index);
  }

  @Override
  public void close() {
    agent.close();
    cluster.close();
  }
}
