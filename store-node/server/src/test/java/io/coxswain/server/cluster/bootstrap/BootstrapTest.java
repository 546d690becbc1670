package io.coxswain.server.cluster.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.raft.ConfState;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.platform.FileDisk;
import io.coxswain.server.cluster.consensus.BootCounter;
import io.coxswain.server.statemachine.membership.MemberList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootstrapTest {
  private static final Bootstrap.ClusterFinder UNASKED =
      addresses -> {
        throw new AssertionError("nobody is to be asked, but " + addresses + " were");
      };

  private static NewCluster genesis(String list) {
    NodeConfig config =
        NodeConfig.read(List.of("--name=a", "--initial-cluster=" + list), Map.of(), _ -> "");
    return NewCluster.of(config.bootstrap().cluster(), "tok");
  }

  @Test
  void everyMemberWritesTheSameFirstEntriesWhateverTheOrderOfItsList() {
    NewCluster one = genesis("a=http://h1:1,b=http://h2:1,c=http://h3:1");
    NewCluster other = genesis("c=http://h3:1,a=http://h1:1,b=http://h2:1");

    assertThat(one).isEqualTo(other);
    assertThat(one.entries()).isEqualTo(other.entries()).hasSize(3);
    assertThat(one.hardState().commit()).isEqualTo(3);
  }

  @Test
  void theFirstEntriesMakeTheMemberList() {
    NewCluster genesis = genesis("a=http://h1:1,b=http://h2:1");
    ConfState conf = new ConfState(0, List.of(), List.of());
    MemberList members = MemberList.EMPTY;
    for (Entry entry : genesis.entries()) {
      Payload.Membership membership = (Payload.Membership) entry.payload();
      members = members.withChange(conf, membership.change(), entry.index());
      conf = conf.withChange(membership.change(), entry.index());
    }

    assertThat(conf.voters()).containsExactlyInAnyOrder(genesis.idOf("a"), genesis.idOf("b"));
    assertThat(members.contains(genesis.idOf("b"))).isTrue();
    assertThat(genesis.hasMember(genesis.idOf("a"))).isTrue();
    assertThatThrownBy(() -> genesis.idOf("z")).isInstanceOf(IllegalArgumentException.class);
  }

  /// Its log would be readable: the format is etcd's.
  @Test
  void theDirectoryOfAnEtcdMemberIsLeftAlone(@TempDir Path directory) throws IOException {
    FileDisk disk = new FileDisk(directory);
    disk.createDirectories("member/snap");
    NodeConfig config = NodeConfig.read(List.of(), Map.of(), _ -> "");
    Bootstrap birth = new Bootstrap(disk, config, () -> 7, new UrlComparison(Optional::of));

    assertThatThrownBy(() -> birth.plan(UNASKED)).hasMessageContaining("DATA_DIR_FOREIGN");
    assertThat(disk.list("member")).containsExactly("snap");
  }

  /// A restart needs no `--initial-cluster`, so it may say anything.
  @Test
  void aMemberWithDataStartsWhateverItsListSays(@TempDir Path directory) throws Exception {
    FileDisk disk = new FileDisk(directory);
    Bootstrap.Plan first = birth(disk, "--initial-cluster=default=http://a:1").plan(UNASKED);
    first.openWal().log().close();

    Bootstrap.Plan again = birth(disk, "--initial-cluster=abc").plan(UNASKED);
    assertThat(again.identity()).isEqualTo(first.identity());
    again.openWal().log().close();
    disk.delete("member");
    assertThatThrownBy(() -> birth(disk, "--initial-cluster=abc").plan(UNASKED))
        .hasMessage("--initial-cluster has \"abc\", which is not name=url.");
  }

  @Test
  void whatAFounderAdvertisesHasToBeWhatIsListed(@TempDir Path directory) throws Exception {
    String listed = "--initial-cluster=default=http://a:1";

    assertThatThrownBy(() ->
            birth(new FileDisk(directory), listed, "--initial-advertise-peer-urls=http://b:1")
                .plan(UNASKED))
        .hasMessage(
            "--initial-cluster has default=[http://a:1] but"
                + " --initial-advertise-peer-urls=[http://b:1]; make them the same.");
    assertThat(
            birth(
                    new FileDisk(directory),
                    listed,
                    "--initial-advertise-peer-urls=http://10.0.0.1:1")
                .plan(UNASKED)
                .bootstrapsAlone())
        .as("10.0.0.1 is a")
        .isTrue();
  }

  private static Bootstrap birth(FileDisk disk, String... flags) {
    UrlComparison names =
        new UrlComparison(host -> Optional.of(host.equals("a") ? "10.0.0.1" : host));
    return new Bootstrap(disk, NodeConfig.read(List.of(flags), Map.of(), _ -> ""), () -> 7, names);
  }

  @Test
  void startsAreCountedAcrossCrashes(@TempDir Path directory) throws IOException {
    FileDisk disk = new FileDisk(directory);
    disk.createDirectories("member");

    assertThat(BootCounter.next(disk)).isEqualTo(1);
    Files.createFile(directory.resolve("member/boot-counter.tmp"));
    assertThat(BootCounter.next(disk)).isEqualTo(2);
    assertThat(disk.list("member")).containsExactly("boot-counter");
    Path file = directory.resolve("member/boot-counter");
    byte[] damaged = Files.readAllBytes(file);
    damaged[0] ^= 1;
    Files.write(file, damaged);
    assertThatThrownBy(() -> BootCounter.next(disk)).hasMessageContaining("is corrupt");
    Files.write(file, new byte[3]);
    assertThatThrownBy(() -> BootCounter.next(disk)).hasMessageContaining("is corrupt");
  }
}
