package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.MemberRemoveRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.Programs;
import io.coxswain.harness.RealEtcd;
import io.coxswain.server.storage.rocks.SilentCorruption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A record of one member's state is changed behind its back, with all checksums right: it has to be found by comparing.
class CorruptionIT {
  private static final int WRITES = 120;
  private static final String DIFFERS = "a member's data differs from that of the majority";

  @TempDir Path directory;
  private Optional<ProcessCluster> cluster = Optional.empty();

  @BeforeEach
  void start() throws Exception {
    ProcessCluster started =
        new ProcessCluster(
            directory,
            List.of("a", "b", "c"),
            List.of("--snapshot-count=10", "--snapshot-catchup-entries=200"));
    cluster = Optional.of(started);
    started.start();
    for (int i = 0; i < WRITES; i++) {
      started.member("a").put("key-" + i, "value");
    }
  }

  @AfterEach
  void stop() {
    if (cluster.isPresent()) {
      cluster.get().close();
    }
  }

  @Test
  void isFoundBeforeTheMemberServesAndWhileItDoes() throws Exception {
    ProcessCluster members = cluster.orElseThrow();
    MemberProcess victim = members.member("c");
    long id = victim.status().getHeader().getMemberId();
    long last = members.member("a").put("last", "value");
    victim.await("to have everything", () -> victim.status().getHeader().getRevision() >= last);
    victim.kill();
    SilentCorruption.changeFirstValue(directory.resolve("c/data"));

    int ended = victim.log().length();
    victim.start("--feature-gates=InitialCorruptCheck=true");
    assertThat(victim.awaitExit()).isEqualTo(1);
    assertThat(victim.log().substring(ended))
        .as("it was refused before it took part")
        .contains("[STATE_DIFFERS]")
        .doesNotContain("Raft role or leader changed");

    restartAllWith("--corrupt-check-time=500ms");
    MemberProcess healthy = members.member("a");
    AlarmMember alarm =
        AlarmMember.newBuilder().setMemberID(id).setAlarm(AlarmType.CORRUPT).build();
    healthy.await("to hear of the corruption", () -> healthy.alarms().contains(alarm));
    assertThat(members.members().stream().map(MemberProcess::log))
        .anySatisfy(log -> assertThat(log).contains(DIFFERS, Long.toHexString(id)));
    assertThatThrownBy(() -> healthy.put("key", "value")).hasMessageContaining("corrupt cluster");

    // The remedy of the alert CoxswainDataDamaged.
    victim.kill();
    MemberRemoveRequest remove = MemberRemoveRequest.newBuilder().setID(id).build();
    healthy.await("to remove the member", () -> healthy.cluster().memberRemove(remove).hasHeader());
    Remedies.disarm(healthy);
    Remedies.rejoin(members, healthy, victim, "--feature-gates=InitialCorruptCheck=true");
    long revision = victim.put("key", "value");
    assertThat(members.settle()).isEqualTo(revision);
    assertThat(healthy.alarms()).isEmpty();
  }

  @Test
  void anIntactMemberStartsOnlyIfAMajorityAgreesWithIt() throws Exception {
    String etcdctl = RealEtcd.program().resolveSibling("etcdctl").toString();
    String check = "--feature-gates=InitialCorruptCheck=true";
    ProcessCluster members = cluster.orElseThrow();
    MemberProcess running = members.member("a");
    MemberProcess intact = members.member("b");
    MemberProcess victim = members.member("c");
    long id = victim.status().getHeader().getMemberId();
    long last = members.settle();
    victim.kill();
    SilentCorruption.changeFirstValue(victim.data());
    victim.start();
    victim.await("to serve", () -> victim.readIndex() == last);
    intact.stop();
    running.stop();
    Remedies.requireExit(intact, "[STATE_DIFFERS]", check);
    running.start();
    running.await("a quorum", () -> running.readIndex() == last);
    int earlier = intact.log().length();
    intact.start(check);
    intact.await("to serve", () -> intact.readIndex() == last);

    List<MatchResult> hashes =
        Pattern.compile("(\\w+) has hash (\\d+) at revision (\\d+)")
            .matcher(intact.log().substring(earlier))
            .results()
            .limit(3)
            .toList();
    List<String> values = hashes.stream().map(hash -> hash.group(2)).toList();
    List<MatchResult> minority =
        hashes.stream().filter(hash -> Collections.frequency(values, hash.group(2)) == 1).toList();
    assertThat(minority).extracting(hash -> hash.group(1)).containsExactly(Long.toHexString(id));
    assertThat(
            Programs.output(
                etcdctl,
                "--endpoints=" + running.clientUrl(),
                "--dial-timeout=15s",
                "--command-timeout=15s",
                "endpoint",
                "hashkv",
                "--cluster",
                "--rev=" + minority.getFirst().group(3)))
        .contains(values)
        .contains(victim.clientUrl() + ", " + minority.getFirst().group(2));
    MemberRemoveRequest remove = MemberRemoveRequest.newBuilder().setID(id).build();

    victim.kill();
    running.await("to remove the member", () -> running.cluster().memberRemove(remove).hasHeader());
    Remedies.rejoin(members, running, victim, check);
    assertThat(members.settle()).isEqualTo(last);
  }

  private void restartAllWith(String flag) throws Exception {
    for (MemberProcess member : cluster.orElseThrow().members()) {
      member.kill();
    }
    for (MemberProcess member : cluster.orElseThrow().members()) {
      member.start(flag);
    }
  }
}
