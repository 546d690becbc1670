package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.operator.assess.membership.HashVerdict;
import io.coxswain.operator.assess.membership.Health;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.MembershipChange;
import io.coxswain.server.storage.rocks.SilentCorruption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The operator's verdict and calls against real members whose data really differs. It needs no
/// Kubernetes, and is in this module because no other has both the operator and the member.
class HashVerdictIT {
  private static final String CHECK = "--corrupt-check-time=500ms";
  private static final String INSTALLED = "installed a snapshot";
  private static final int WRITES = 150;

  @AutoClose private final GrpcStoreAdmin admin = new GrpcStoreAdmin(MemberDeadlines.IN_CLUSTER);
  @AutoClose private final ProcessCluster cluster;
  private final MemberProcess intact;
  private final MemberProcess second;
  private final MemberProcess victim;

  HashVerdictIT(@TempDir Path directory) {
    cluster =
        new ProcessCluster(
            directory,
            List.of("a", "b", "c"),
            List.of("--snapshot-count=10", "--snapshot-catchup-entries=50"));
    intact = cluster.member("a");
    second = cluster.member("b");
    victim = cluster.member("c");
  }

  /// Every member applies each write before the next, so that none needs a snapshot.
  @BeforeEach
  void start() throws Exception {
    cluster.start();
    for (int i = 0; i < 30; i++) {
      intact.put("key-" + i, "value");
      cluster.members().forEach(MemberProcess::readIndex);
    }
  }

  @Test
  void aVerifiedSnapshotCountsAfterRestartsAndOnlyTheRemovedMembersAlarmEnds() throws Exception {
    sendSnapshotToSecond(intact, CHECK);
    second.await("a clean comparison", () -> second.log().contains("matches that of all members"));
    MemberId wrong = corruptVictim();
    restartAll();
    awaitAlarmFor(wrong);

    assertThat(awaitVerdict()).isEqualTo(new HashVerdict.Majority(List.of(wrong)));
    assertThat(admin.disarmRemovedMember(endpoint(intact), wrong).failureReason())
        .contains("remove it first");

    lead(intact);
    AlarmMember other = raiseAlarm(0x77);
    victim.expectExit();
    intact.await(
        "to remove the member",
        () -> {
          MemberReport.Membership list = report(intact).orElseThrow().membership();
          var remove = new MembershipChange.Remove(wrong);
          var _ = admin.applyChange(endpoint(intact), list.index(), remove);
          return list.members().size() == 2;
        });
    second.await(
        "to disarm the alarm",
        () -> admin.disarmRemovedMember(endpoint(second), wrong).response().isPresent());
    assertThat(second.alarms()).containsExactly(other);
    assertThatThrownBy(() -> second.put("key", "value")).hasMessageContaining("corrupt cluster");
    assertThat(awaitVerdict()).isEqualTo(new HashVerdict.Majority(List.of()));

    second.await(
        "to disarm the other alarm",
        () ->
            admin.disarmRemovedMember(endpoint(second), new MemberId(0x77)).response().isPresent());
    second.put("key", "value");
    assertThat(intact.pairs("key-0", "key-00")).containsEntry("key-0", "value");
  }

  @Test
  void aCorruptLeaderThatHasSentItsSnapshotCannotOutvoteTheIntactMember() throws Exception {
    var _ = corruptVictim();
    victim.start();
    cluster.awaitLeader();
    sendSnapshotToSecond(victim);
    MemberId named = id(intact);
    restartAll();
    awaitAlarmFor(named);

    assertThat(second.pairs("key-0", "key-00")).containsEntry("key-0", "valud");
    // A slow restart can make c need a snapshot too.
    assertThat(awaitVerdict())
        .isInstanceOfSatisfying(
            HashVerdict.Undecided.class,
            verdict -> assertThat(verdict.why()).matches("[bc] received a snapshot.*"));
  }

  private MemberId corruptVictim() throws Exception {
    MemberId id = id(victim);
    var _ = cluster.settle();
    victim.stop();
    SilentCorruption.changeFirstValue(victim.data());
    return id;
  }

  private void sendSnapshotToSecond(MemberProcess leader, String... flags) throws Exception {
    second.stop();
    lead(leader);
    for (int i = 0; i < WRITES; i++) {
      leader.put("later", "value");
      intact.readIndex();
      victim.readIndex();
    }
    second.start(flags);
    second.await(
        "a snapshot", () -> second.log().contains(INSTALLED) && second.readIndex() > WRITES);
  }

  private void lead(MemberProcess member) throws Exception {
    MemberId id = id(member);
    member.await(
        "to lead",
        () -> {
          cluster.leader().ifPresent(leader -> admin.transferLeadership(endpoint(leader), id));
          return cluster.leader().equals(Optional.of(member));
        });
  }

  /// Starts the victim last. While one of the others is down, the leader would find no majority.
  private void restartAll() throws Exception {
    cluster.members().forEach(MemberProcess::kill);
    intact.start(CHECK);
    second.start(CHECK);
    for (MemberProcess member : List.of(intact, second)) {
      member.await("to serve", () -> member.readIndex() > 0);
    }
    victim.start(CHECK);
  }

  private void awaitAlarmFor(MemberId id) throws InterruptedException {
    intact.await("the alarm", () -> intact.alarms().contains(alarm(id.value())));
  }

  private AlarmMember raiseAlarm(long id) {
    var _ =
        intact
            .maintenance()
            .alarm(
                AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                    .setMemberID(id)
                    .setAlarm(AlarmType.CORRUPT)
                    .build());
    return alarm(id);
  }

  private static AlarmMember alarm(long id) {
    return AlarmMember.newBuilder().setMemberID(id).setAlarm(AlarmType.CORRUPT).build();
  }

  /// Polls the members as the operator does, until all have reported their hashes.
  private HashVerdict awaitVerdict() throws InterruptedException {
    AtomicReference<Optional<HashVerdict>> verdict = new AtomicReference<>(Optional.empty());
    intact.await(
        "a verdict",
        () -> {
          Set<MemberId> voters =
              report(intact).stream()
                  .flatMap(report -> report.membership().members().stream())
                  .map(MemberReport.Listed::memberId)
                  .collect(Collectors.toSet());
          List<MemberReport> reports =
              cluster.members().stream()
                  .flatMap(member -> report(member).stream())
                  .filter(report -> voters.contains(report.memberId()))
                  .toList();
          HashVerdict found = HashVerdict.compare(reports, new Health(voters, voters), List.of());
          verdict.set(Optional.of(found));
          return !voters.isEmpty()
              && reports.size() == voters.size()
              && !(found instanceof HashVerdict.Pending);
        });
    return verdict.get().orElseThrow();
  }

  private Optional<MemberReport> report(MemberProcess member) {
    return admin.describe(endpoint(member)).response();
  }

  private static MemberId id(MemberProcess member) {
    return new MemberId(member.status().getHeader().getMemberId());
  }

  private static Endpoint endpoint(MemberProcess member) {
    return new Endpoint("127.0.0.1", member.clientPort());
  }
}
