package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.backup.LogBatch;
import io.coxswain.api.backup.Manifest;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.server.statemachine.apply.LoggedState;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.ArchivedLog;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.Codec;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.storage.DirectoryStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicatorTest {
  private static final long EAST = 0xea;
  private static final UnreliableCluster.Disturbance DOWN =
      () -> {
        throw new IOException("connection refused");
      };

  @TempDir Path directory;
  private final List<LoggedState> opened = new ArrayList<>();
  private final List<String> printed = new ArrayList<>();
  private UnreliableCluster east;
  private UnreliableCluster west;

  @BeforeEach
  void pair() throws IOException {
    east = cluster(EAST);
    west = cluster(0x3e);
    west.state.follow(east.state);
  }

  private UnreliableCluster cluster(long incarnation) throws IOException {
    opened.add(new LoggedState(Files.createTempDirectory(directory, "cluster"), incarnation));
    return new UnreliableCluster(opened.getLast());
  }

  @AfterEach
  void close() throws IOException {
    for (LoggedState state : opened) {
      state.close();
    }
  }

  @Test
  void aForcedPromotionFencesThePrimaryWhenItReturns() throws IOException {
    east.disturbance = DOWN;
    Promoter promoter = new Promoter(west.pairedWith(east), printed::add);
    assertThatThrownBy(promoter::switchOver)
        .hasMessageContainingAll("Nothing was changed", "--force");

    promoter.forcePromotion(1000, false);

    assertThat(printed.getLast()).startsWith("WARNING: the other cluster is not fenced");
    assertThat(west.state.put("a", "west")).isTrue();
    east.disturbance = () -> {};
    replicator(west, east).reconcileRoles();
    assertThat(east.state.put("a", "east")).isFalse();
    assertThat(west.describe().getState().getPromotion().getMustFence()).isFalse();
    assertThatThrownBy(new Promoter(east.pairedWith(west), printed::add)::switchOver)
        .hasMessageContaining("this cluster is fenced");
  }

  @Test
  void aDemotedClusterTakesOverAgainIfItsSuccessorIsLost() throws IOException {
    east.state.put("a", "1");
    west.disturbance =
        () -> {
          if (!east.state.role().isPrimary()) {
            DOWN.happen();
          }
        };
    assertThatThrownBy(new Promoter(west.pairedWith(east), printed::add)::switchOver)
        .hasMessageContaining("the switchover is incomplete");

    west.disturbance = DOWN;
    new Promoter(east.pairedWith(west), printed::add).forcePromotion(1000, false);

    assertThat(east.state.content()).contains("a=1");
    west.disturbance = () -> {};
    assertThatThrownBy(new Promoter(west.pairedWith(east), printed::add)::switchOver)
        .hasMessageContaining("a later promotion has made the other cluster the primary");
    replicator(east, west).reconcileRoles();
    assertThatThrownBy(new Promoter(west.pairedWith(east), printed::add)::switchOver)
        .hasMessageContaining("this cluster is fenced");
  }

  @Test
  void aPrimaryThatIsDemotedBeforeItsStandbyHasAttachedCanStillBeFollowed() throws IOException {
    new Promoter(west.pairedWith(east), printed::add).switchOver();
    west.state.put("a", "1");
    west.applyChange(
        StandbyChange.newBuilder().setDemote(StandbyChange.Demote.newBuilder().setSuccessor(EAST)));

    new Promoter(east.pairedWith(west), printed::add).switchOver();

    assertThat(east.state.role().isPrimary()).isTrue();
    assertThat(east.state.content()).contains("a=1");
  }

  @Test
  void wrongRemoteEndpointsChangeNothing() throws IOException {
    UnreliableCluster stranger = cluster(7);
    stranger.state.put("a", "1");

    assertThatThrownBy(replicator(west, stranger)::step).hasMessageContaining("--remote-endpoints");
    assertThatThrownBy(new Promoter(west.pairedWith(stranger), printed::add)::switchOver)
        .hasMessageContaining("--remote-endpoints");
    new Promoter(west.pairedWith(stranger), printed::add).forcePromotion(1000, false);

    assertThat(printed.getLast()).contains("is not fenced", "--remote-endpoints");
    assertThat(stranger.state.put("a", "2")).isTrue();
  }

  @Test
  void aPrimaryThatHasLostWritesIsNoticed() throws IOException {
    east.state.put("a", "1");
    replicator(west, east).step();
    UnreliableCluster recovered = cluster(EAST);

    assertThatThrownBy(replicator(west, recovered)::step)
        .hasMessageContaining("differs from its primary");
    recovered.state.put("a", "other");
    assertThatThrownBy(new Promoter(west.pairedWith(recovered), printed::add)::switchOver)
        .hasMessageContaining("differs from its primary");
    assertThat(recovered.state.role().isPrimary()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"100, 000", "000, 100", "100, 200", "11000, -00", "1-000, 0"})
  void aCorruptMinorityStopsNeitherTheReplicationNorASwitchover(String primary, String standby)
      throws IOException {
    east.voters = primary;
    west.voters = standby;
    east.state.put("a", "1");

    new Promoter(west.pairedWith(east), printed::add).switchOver();

    assertThat(west.state.put("b", "2")).isTrue();
    assertThat(west.state.content()).contains("a=1");
  }

  @ParameterizedTest
  @CsvSource({"011, 000", "000, 011", "-11, 0", "00111, 100"})
  void majoritiesThatDifferHaveDiverged(String primary, String standby) throws IOException {
    east.voters = primary;
    west.voters = standby;

    assertThatThrownBy(replicator(west, east)::step)
        .hasMessageContaining("differs from its primary");

    assertThat(west.describe().getState().getDiverged()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "012, 000, primary",
    "01-, 0, primary",
    "0011, 0, primary",
    "00--1, 0, primary",
    "000, 012, standby",
    "111, 0-2, standby"
  })
  void withoutAMajorityTheReplicationContinuesAndASwitchoverIsRefused(
      String primary, String standby, String undecided) throws IOException {
    east.voters = primary;
    west.voters = standby;
    east.state.put("a", "1");

    assertThat(replicator(west, east).step()).isEqualTo(Replicator.Progress.CURRENT);
    assertThatThrownBy(new Promoter(west.pairedWith(east), printed::add)::switchOver)
        .hasMessageContainingAll("no majority of the " + undecided, "Nothing was changed");
    assertThat(east.state.put("b", "2")).isTrue();

    east.voters = "000";
    west.voters = "000";
    new Promoter(west.pairedWith(east), printed::add).switchOver();
    assertThat(west.state.content()).contains("a=1", "b=2");
  }

  @Test
  void aForcedPromotionEndsAboveRecoveriesThatTheStandbyHasNotSeen() throws IOException {
    for (int recovery = 1; recovery <= 9; recovery++) {
      east.state.flush();
      east.state.recoverAs(EAST + recovery);
      east.state.put("a", "1");
    }
    east.disturbance = DOWN;

    new Promoter(west.pairedWith(east), printed::add).forcePromotion(Promoter.BUMP_REVISION, false);

    assertThat(west.state.revision()).isGreaterThan(east.state.revision());
  }

  @Test
  void releasedEntriesAreReadFromTheBackups() throws IOException {
    Archives archives = archives();
    Archive archive = archives.get("c0", 1);
    for (int i = 0; i < 30; i++) {
      east.state.put("key" + i, "value");
    }
    east.firstIndex = 25;
    Replicator replicator =
        new Replicator(west.pairedWith(east), Optional.of(new ArchivedLog(archives)));
    assertThatThrownBy(replicator(west, east)::step).hasMessageContaining("--storage");
    assertThatThrownBy(replicator::step).hasMessageContaining("its backups do not have it");
    ship(archive, 1, 10);
    ship(archive, 8, 26);

    assertThat(replicator.step()).isEqualTo(Replicator.Progress.CURRENT);

    assertThat(west.state.content()).isEqualTo(east.state.content());
  }

  /// The primary reaches the standby's index and revision again, with other data.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStandbyTakesNoEntryOfARecoveredPrimary(boolean entriesReleased) throws IOException {
    east.state.flush();
    east.state.retime(1000, false);
    east.state.put("a", "before");
    replicator(west, east).step();
    List<String> before = west.state.content();
    east.state.recoverAs(EAST + 1);
    east.state.put("a", "after");
    east.state.put("b", "after");
    east.firstIndex = entriesReleased ? 100 : 1;

    assertThatThrownBy(replicator(west, east)::step)
        .hasMessageContainingAll("from revision 1", "is at revision 2", "--force");
    assertThatThrownBy(new Promoter(west.pairedWith(east), printed::add)::switchOver)
        .hasMessageContaining("quorum recovery");
    assertThat(west.state.content()).isEqualTo(before);

    new Promoter(west.pairedWith(east), printed::add).forcePromotion(1000, false);
    assertThat(west.state.content()).contains("a=before");
    assertThat(east.state.put("a", "fenced")).isFalse();
  }

  @Test
  void aFenceStopsAPrimaryThatWasRecoveredTwiceAndItsNewStandby() throws IOException {
    for (int recovery = 1; recovery <= 2; recovery++) {
      east.state.flush();
      east.state.recoverAs(EAST + recovery);
    }
    UnreliableCluster north = cluster(7);
    north.state.restore(east.state);
    north.state.follow(east.state);

    new Promoter(west.pairedWith(east), printed::add).forcePromotion(1000, false);

    assertThat(west.describe().getState().getPromotion().getMustFence()).isFalse();
    assertThat(east.state.put("a", "rejected")).isFalse();
    assertThatThrownBy(replicator(north, east)::step).isInstanceOf(Conflict.class);
    assertThat(north.state.content()).isEqualTo(east.state.content());
  }

  @Test
  void aRecoveredStandbyCatchesUpAndTakesOver() throws IOException {
    west.state.flush();
    east.state.put("a", "1");
    replicator(west, east).step();
    west.state.recoverAs(7);

    new Promoter(west.pairedWith(east), printed::add).switchOver();
    west.state.put("b", "2");
    new Promoter(east.pairedWith(west), printed::add).switchOver();

    assertThat(east.state.content()).contains("a=1", "b=2");
  }

  @Test
  void aPromotionThatARecoveryHasLostIsNotRepeatedWithoutForce() throws IOException {
    west.state.flush();
    new Promoter(west.pairedWith(east), printed::add).switchOver();
    west.state.put("a", "1");
    replicator(east, west).step();
    replicator(east, west).step();
    west.state.recoverAs(7);

    String remedy = "promote the cluster that has the higher revision with --force";
    assertThatThrownBy(replicator(west, east)::step).hasMessageContaining(remedy);
    assertThatThrownBy(new Promoter(west.pairedWith(east), printed::add)::switchOver)
        .hasMessageContaining(remedy);

    new Promoter(east.pairedWith(west), printed::add).forcePromotion(1000, false);
    assertThat(east.state.content()).contains("a=1");
    assertThat(west.describe().getState().getRole()).isEqualTo(StandbyState.Role.FENCED);
  }

  @Test
  void theArchiveOfALostHistoryIsNotReplayedEvenIfItHasTheSameIncarnation() throws IOException {
    Archives archives = archives();
    east.state.flush();
    east.state.put("lost", "1");
    ship(archives.get("c0", 1), 1, 2);
    east.state.rollBack(true);
    east.state.put("kept", "1");
    east.firstIndex = 3;

    assertThatThrownBy(
            new Replicator(west.pairedWith(east), Optional.of(new ArchivedLog(archives)))::step)
        .hasMessageContaining("its backups do not have it");
    assertThat(west.state.revision()).isEqualTo(1);
  }

  @Test
  void aPrimaryThatLostItsDemotionIsFencedByEitherSite() throws IOException {
    east.state.flush();
    new Promoter(west.pairedWith(east), printed::add).switchOver();

    for (Replicator replicator : List.of(replicator(east, west), replicator(west, east))) {
      east.state.recoverAs(EAST + 1);
      assertThat(east.state.put("a", "1")).isTrue();
      replicator.reconcileRoles();
      assertThat(east.state.put("a", "2")).isFalse();
    }
  }

  @Test
  void aFullStandbyResumesAfterItsPrimaryIfItIsAsLarge() throws IOException {
    east.state.put("a", "1");
    RandomClient.setAlarm(east.state, AlarmType.NOSPACE, true);
    RandomClient.setAlarm(west.state, AlarmType.NOSPACE, true);
    assertThatThrownBy(replicator(west, east)::step).hasMessageContaining("NO_SPACE");
    RandomClient.disarm(east.state);
    east.member.getSpaceBuilder().setKeysBytesMax(100);
    assertThatThrownBy(replicator(west, east)::step).hasMessageContaining("NO_SPACE");
    west.member.getSpaceBuilder().setKeysBytesMax(100).setDiskIsLow(true);
    assertThatThrownBy(replicator(west, east)::step).hasMessageContaining("NO_SPACE");

    west.member.getSpaceBuilder().setDiskIsLow(false);
    replicator(west, east).step();
    assertThat(west.state.content()).contains("a=1");

    RandomClient.setAlarm(west.state, AlarmType.NOSPACE, true);
    new PairMonitor(west.pairedWith(east)).step();
    assertThat(west.state.alarms()).as("with nothing to replay").isEmpty();
  }

  /// A storage with one backup of the primary.
  private Archives archives() throws IOException {
    Archives archives =
        new Archives(
            new DirectoryStore(directory.resolve("backups")),
            Codec.PLAIN,
            Scratch.createIn(directory));
    Archive archive = archives.get("c0", 1);
    archive.putSnapshot(
        Archive.backupIdAt(Instant.EPOCH), Files.createFile(directory.resolve("snapshot")));
    archive.putManifest(
        Manifest.newBuilder()
            .setId(Archive.backupIdAt(Instant.EPOCH))
            .setIncarnation(EAST)
            .build());
    return archives;
  }

  private void ship(Archive archive, int first, int last) throws IOException {
    Path batches = directory.resolve("batches");
    try (OutputStream out = Files.newOutputStream(batches)) {
      LogBatch.newBuilder()
          .setFirstIndex(first)
          .setIncarnation(EAST)
          .addAllEntries(east.state.readLog(first, last - first + 1).getEntriesList())
          .build()
          .writeDelimitedTo(out);
    }
    archive.putSegment(first, last, batches);
  }

  private static Replicator replicator(UnreliableCluster local, Cluster remote) {
    return new Replicator(local.pairedWith(remote), Optional.empty());
  }
}
