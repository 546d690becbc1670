package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.cluster.bootstrap.DirectoryId;
import io.coxswain.server.cluster.bootstrap.DirectoryIds;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.statemachine.contract.Membership.Change;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member that lost its disk is told from one that never was, whoever restarts in between. That such a one
/// takes part again fails in [SimulatedHost], too.
class LostDiskTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final SimulatedCluster cluster = new SimulatedCluster(11);

  private void add(String... names) {
    String all =
        List.of(names).stream()
            .map(name -> name + "=http://" + name + ":2380")
            .collect(Collectors.joining(","));
    for (String name : names) {
      cluster.add(name, List.of("--initial-cluster=" + all));
    }
  }

  private SimulatedHost host(String name) {
    return cluster.host(name).orElseThrow();
  }

  private void await(BooleanSupplier so) {
    assertThat(cluster.runUntil(PATIENCE, so)).isTrue();
  }

  private boolean takesPart(String name) {
    return host(name).core().isPresent();
  }

  private boolean isRefused(String name) {
    return host(name).refusal().filter(why -> why.code() == FaultCode.DATA_MISSING).isPresent();
  }

  /// Runs until somebody leads, which takes the voice of a quorum, and not so far that anybody has announced
  /// itself.
  private void awaitLeaderBeforeAnnouncements() {
    for (int i = 0; cluster.leader().isEmpty(); i++) {
      assertThat(i).isLessThan(200_000);
      cluster.world().step();
    }
    assertThat(cluster.running())
        .allSatisfy(member ->
            assertThat(member.state().appliedMetadata().members().members())
                .allSatisfy(known -> assertThat(known.name()).isEmpty()));
  }

  @Test
  void aMemberWipedBeforeItAnnouncedItselfIsNotBornTwiceThoughBothOthersRestart() {
    add("a", "b", "c");
    cluster.hosts().forEach(SimulatedHost::start);
    awaitLeaderBeforeAnnouncements();
    host("b").wipe();
    host("a").kill();
    host("c").kill();

    host("a").start();
    host("c").start();
    host("b").start();
    await(() -> isRefused("b"));
    await(() -> cluster.leader().isPresent());
  }

  /// Those who answer know nothing of whom the lost member voted for.
  @Test
  void whomItVotedForNeedNotBeUp() {
    add("a", "b", "c", "d", "e");
    for (String name : List.of("a", "b", "c", "d")) {
      host(name).start();
    }
    awaitLeaderBeforeAnnouncements();
    SimulatedHost leader = cluster.leader().orElseThrow();
    SimulatedHost follower =
        cluster.hosts().stream()
            .filter(host -> host.core().isPresent() && host != leader)
            .findFirst()
            .orElseThrow();
    leader.kill();
    follower.wipe();

    host("e").start();
    follower.start();
    await(() -> isRefused(follower.name()));
    assertThat(takesPart("e")).as("two of three have answered").isFalse();
    leader.start();
    await(() -> takesPart("e"));
  }

  @Test
  void aMemberThatNeverWasIsBornLate() {
    add("a", "b", "c");
    host("a").start();
    cluster.run(Duration.ofSeconds(5));
    assertThat(takesPart("a")).isFalse();
    assertThat(host("a").refusal()).isEmpty();

    host("b").start();
    cluster.run(Duration.ofSeconds(5));
    assertThat(takesPart("a")).isFalse();

    host("c").start();
    await(() -> takesPart("a") && takesPart("b") && takesPart("c"));
    await(cluster::converged);
  }

  /// Of five initial members, e starts only after `removals` of the others were removed.
  private void removeBeforeTheLastStarts(int removals) {
    add("a", "b", "c", "d", "e");
    List.of("a", "b", "c", "d").forEach(name -> host(name).start());
    await(() -> cluster.leader().isPresent());
    SimulatedHost leader = cluster.leader().orElseThrow();
    List<SimulatedHost> removed =
        cluster.hosts().stream().filter(host -> host != leader).limit(removals).toList();
    for (SimulatedHost host : removed) {
      change(new Change.Remove(host.core().orElseThrow().memberId()));
      await(() -> !takesPart(host.name()));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anInitialMemberThatMissedTheRemovalOfOthersJoinsAndCannotJoinTwice(int removals) {
    removeBeforeTheLastStarts(removals);

    host("e").start();
    await(cluster::converged);

    host("e").wipe();
    host("e").start();
    await(() -> isRefused("e"));
  }

  @Test
  void aLateInitialMemberNeedsAQuorumOfTheCurrentVoters() {
    removeBeforeTheLastStarts(2);
    SimulatedHost down = cluster.leader().orElseThrow();
    down.kill();

    host("e").start();
    cluster.run(Duration.ofSeconds(5));
    assertThat(takesPart("e")).as("one of two has answered").isFalse();

    down.start();
    await(cluster::converged);
  }

  @Test
  void anInitialMemberThatOutlivesAllOthersJoinsAsAnExistingOne() {
    removeBeforeTheLastStarts(0);
    for (String name : List.of("f", "g")) {
      SimulatedHost added = cluster.add(name, joining(name, "a"));
      change(new Change.Add(List.of(added.peerUrl()), false));
      added.start();
    }
    for (String name : List.of("a", "b", "c", "d")) {
      host(name).mayHandOver(Duration.ofDays(1));
      change(new Change.Remove(host(name).core().orElseThrow().memberId()));
      await(() -> !takesPart(name));
    }

    host("e").start();
    cluster.run(Duration.ofSeconds(5));
    assertThat(takesPart("e")).isFalse();

    host("e").restartWith(joining("e", "f"));
    await(cluster::converged);
  }

  private static List<String> joining(String name, String peer) {
    return List.of(
        "--initial-cluster-state=existing",
        "--initial-cluster=%1$s=http://%1$s:2380,%2$s=http://%2$s:2380".formatted(name, peer));
  }

  /// Waits until the members count as healthy, and requests the change from the leader.
  private void change(Change change) {
    cluster.run(Duration.ofSeconds(10));
    cluster.call(
        cluster.leader().orElseThrow(),
        member -> member.membership().change(change, OptionalLong.empty()),
        (_, _) -> {});
    cluster.run(Duration.ofSeconds(1));
  }

  /// Wiped while it waits, it has promised nothing yet.
  @Test
  void aMemberWipedWhileItWaitsIsBorn() {
    add("a", "b", "c");
    host("a").start();
    host("b").start();
    cluster.run(Duration.ofSeconds(2));
    host("a").wipe();
    host("a").start();
    host("c").start();

    await(() -> takesPart("a") && takesPart("b") && takesPart("c"));
  }

  /// Between any two changes of its disk, also after the others have noted its birth.
  @ParameterizedTest
  @ValueSource(ints = {0, 3, 5, 6, 7, 8, 9, 10, 12, 14, 16, 18, 20, 25, 30, 35, 40})
  void aBirthGoesOnAfterACrash(int changes) {
    add("a", "b", "c");
    host("a").disk().trouble().cutPowerAfter(changes);
    cluster.hosts().forEach(SimulatedHost::start);
    cluster.run(Duration.ofSeconds(2));
    host("a").start();
    await(() -> takesPart("a") && cluster.converged());
  }

  @Test
  void aBirthThatWasCutOffKeepsItsMarkUntilThereIsALog() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new SeededRandomness(1));
    long first = new DirectoryId(disk, () -> 6).getOrCreate();
    disk.crash();
    DirectoryId again = new DirectoryId(disk, () -> 8);
    assertThat(again.getOrCreate()).isEqualTo(first).isNotEqualTo(DirectoryId.NONE);
    again.delete();
    disk.crash();
    assertThat(new DirectoryId(disk, () -> 8).read()).isEqualTo(DirectoryId.NONE);
  }

  @Test
  void onlyTheFirstMarkUnderAnIdIsNotedForGood() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new SeededRandomness(1));
    DirectoryIds births = DirectoryIds.read(disk, Runnable::run);
    births.register(1, 11).join();
    births.register(2, -22).join();
    births.register(1, 12).join();
    disk.crash();

    DirectoryIds later = DirectoryIds.read(disk, Runnable::run);
    assertThat(later.hasDifferentId(1, 11)).isFalse();
    assertThat(later.hasDifferentId(1, 12)).isTrue();
    assertThat(later.hasDifferentId(2, DirectoryId.NONE)).isTrue();
    assertThat(later.hasDifferentId(3, 12)).isFalse();
    disk.trouble().failSyncsAfter(0);
    assertThatThrownBy(() -> later.register(3, 13).join())
        .hasRootCauseInstanceOf(IOException.class);
    assertThat(later.hasDifferentId(3, DirectoryId.NONE)).isFalse();
  }

  @Test
  void damagedNotesAreNoNotes() throws IOException {
    SimulatedDisk disk = new SimulatedDisk(new SeededRandomness(1));
    DirectoryIds.read(disk, Runnable::run).register(1, 11).join();
    new DirectoryId(disk, () -> 6).getOrCreate();
    disk.flipBits("member/births", 3, 0x40);
    disk.flipBits("member/birth-mark", 3, 0x40);

    assertThatThrownBy(() -> DirectoryIds.read(disk, Runnable::run))
        .hasMessageContaining("member/births");
    assertThatThrownBy(() -> new DirectoryId(disk, () -> 6).read())
        .hasMessageContaining("member/birth-mark");
  }
}
