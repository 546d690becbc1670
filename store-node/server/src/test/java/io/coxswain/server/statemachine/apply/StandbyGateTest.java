package io.coxswain.server.statemachine.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.api.standby.FenceCause;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.contract.ClusterRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyGateTest {
  private static final long EAST = 0xea;
  private static final long WEST = 0x3e;

  private LoggedState primary;
  private LoggedState standby;

  @BeforeEach
  void pair(@TempDir Path east, @TempDir Path west) throws IOException {
    primary = new LoggedState(east, EAST);
    standby = new LoggedState(west, WEST);
    standby.follow(primary);
  }

  @AfterEach
  void close() throws IOException {
    primary.close();
    standby.close();
  }

  @Test
  void aStandbyRejectsWritesAndAppliesAnEntryOnce() throws IOException {
    primary.put("a", "1");
    StandbyChange replay = pending();

    assertThat(standby.put("b", "2")).isFalse();
    standby.change(replay);
    standby.change(replay);

    assertThat(standby.content()).isEqualTo(primary.content());
    assertThat(standby.watched()).containsExactly("2 a");
  }

  @Test
  void entriesOfAnotherClusterOrBehindAGapHaveNoEffect() throws IOException {
    primary.put("a", "1");
    StandbyChange.Replay replay = pending().getReplay();

    standby.change(change().setReplay(replay.toBuilder().setIncarnation(7)).build());
    standby.change(change().setReplay(replay.toBuilder().setFirstIndex(3)).build());

    assertThat(standby.revision()).isEqualTo(1);
  }

  @Test
  void onlyTheSuccessorIsPromotedAndOnlyAfterItHasReplayedTheDemotion() throws IOException {
    StandbyChange promote = change().setPromote(StandbyChange.Promote.getDefaultInstance()).build();
    primary.change(change().setDemote(StandbyChange.Demote.newBuilder().setSuccessor(7)).build());

    standby.change(promote);
    standby.change(pending());
    standby.change(promote);

    assertThat(standby.role()).isEqualTo(ClusterRole.STANDBY);
    assertThat(standby.describe().getState().getSuccessor()).isEqualTo(7);
  }

  @Test
  void aForcedPromotionSkipsRevisionsOnceAndSurvivesACrash() throws IOException {
    primary.put("a", "1");
    standby.change(pending());
    StandbyChange force =
        change().setForce(StandbyChange.Force.newBuilder().setBumpRevision(1000)).build();

    standby.change(force);
    standby.change(force);
    standby.put("a", "2");

    assertThat(standby.watched()).containsExactly("2 a", "1002 from the history", "1003 a");
    assertThat(standby.hash(1001)).as("the hash of a compacted revision").isEmpty();
    List<String> content = standby.content();
    standby.crash();
    assertThat(standby.content()).isEqualTo(content).contains("a=2");
    assertThat(standby.describe().getState().getPromotion().getRevision()).isEqualTo(2);
  }

  @Test
  void thePrimarysCoordinationRecordIsSkipped() throws IOException {
    primary.propose(
        InternalRaftRequest.newBuilder()
            .setCoxswainCoordination(CoordinationRecord.newBuilder().setVersion(1)));
    primary.put("a", "1");

    assertThat(StandbyChanges.prepareForProposal(pending()).getReplay().getEntries(0)).isEmpty();
    standby.change(pending());
    assertThat(standby.content()).isEqualTo(primary.content());
  }

  @Test
  void aFenceStopsOnlyItsTarget() throws IOException {
    StandbyChange.Fence.Builder fence = StandbyChange.Fence.newBuilder().setSuccessor(WEST);

    primary.change(change().setFence(fence.setTarget(7)).build());
    assertThat(primary.put("a", "1")).isTrue();
    primary.change(change().setFence(fence.setTarget(EAST)).build());

    assertThat(primary.put("a", "2")).isFalse();
    assertThat(primary.role()).isEqualTo(ClusterRole.FENCED);
  }

  @Test
  void aDelayedForceOrFenceHasNoEffect() throws IOException {
    StandbyChange.Builder fence = change();
    fence
        .getFenceBuilder()
        .setTarget(EAST)
        .setSuccessor(WEST)
        .getCauseBuilder()
        .setSuccessorEpoch(5);
    StandbyChange.Force.Builder force = StandbyChange.Force.newBuilder().setBumpRevision(1);
    primary.change(fence.build());

    primary.change(change().setForce(force.setUnlessFenced(true)).build());
    assertThat(primary.role()).isEqualTo(ClusterRole.FENCED);
    primary.change(change().setForce(force.setUnlessFenced(false)).build());
    primary.change(fence.build());
    assertThat(primary.role()).isEqualTo(ClusterRole.PRIMARY);
  }

  @Test
  void aDivergedStandbyReplaysNothing() throws IOException {
    primary.put("a", "1");
    standby.change(
        change().setDiverge(StandbyChange.Diverge.newBuilder().setPrimary(EAST)).build());

    standby.change(pending());

    assertThat(standby.revision()).isEqualTo(1);
  }

  @Test
  void levelTwoProposesNoFieldOfLevelThree() {
    var fence = StandbyChange.Fence.newBuilder().setCause(FenceCause.getDefaultInstance());
    var force = StandbyChange.Force.newBuilder().setUnlessFenced(true);

    assertThat(
            Stream.of(
                    change().setFence(fence),
                    change().setForce(force),
                    change().setDiverge(StandbyChange.Diverge.getDefaultInstance()))
                .flatMap(change ->
                    StandbyChanges.restrictToLevel(FeatureLevel.TWO, change.build()).stream()))
        .containsExactly(
            change().setFence(fence.clear()).build(), change().setForce(force.clear()).build());
  }

  @ParameterizedTest
  @CsvSource({"TWO, false", "THREE, false", "FOUR, true"})
  void anExpectedEpochIsProposedFromLevelFour(FeatureLevel level, boolean kept) throws IOException {
    StandbyChange demote =
        change()
            .setDemote(StandbyChange.Demote.newBuilder().setSuccessor(WEST))
            .setExpected(primary.describe().getEpoch())
            .build();

    assertThat(StandbyChanges.restrictToLevel(level, demote).orElseThrow().hasExpected())
        .isEqualTo(kept);
  }

  @Test
  void aRecoveryRaisesTheRevisionOnlyWhereWritesAreAccepted() throws IOException {
    primary.put("a", "1");
    standby.change(pending());
    primary.flush();
    standby.flush();

    primary.recoverAs(EAST + 1);
    standby.recoverAs(WEST + 1);

    long raised = 2 + LevelEntries.RECOVERY_BUMP;
    assertThat(primary.revision()).isEqualTo(raised);
    assertThat(primary.hash(raised - 1)).as("the hash of a compacted revision").isEmpty();
    assertThat(primary.describe().getEarlierIncarnations(0).getRevision()).isEqualTo(2);
    assertThat(standby.revision()).isEqualTo(2);
    primary.crash();
    assertThat(primary.revision()).as("after the entry was applied again").isEqualTo(raised);

    primary.change(
        change()
            .setFence(StandbyChange.Fence.newBuilder().setTarget(EAST + 1).setSuccessor(WEST))
            .build());
    primary.flush();
    primary.recoverAs(EAST + 2);
    assertThat(primary.revision()).as("of a fenced cluster").isEqualTo(raised);
  }

  @Test
  void anEntryThatThisVersionCannotApplyIsNotProposed() {
    ByteString higherLevel =
        InternalRaftRequest.newBuilder()
            .setCoxswainFeatureLevel(
                FeatureLevelChange.newBuilder().setLevel(FeatureLevel.HIGHEST.number() + 1))
            .build()
            .toByteString();
    for (ByteString entry :
        List.of(higherLevel, ByteString.fromHex("f8ff0f01"), ByteString.fromHex("ff"))) {
      StandbyChange.Replay.Builder replay =
          StandbyChange.Replay.newBuilder().setFirstIndex(42).addEntries(entry);
      assertThatIllegalArgumentException()
          .isThrownBy(() -> StandbyChanges.prepareForProposal(change().setReplay(replay).build()))
          .withMessage(
              "entry 42 of the primary is not supported by this version; upgrade the standby");
    }
  }

  /// The primary's entries that the standby lacks.
  private StandbyChange pending() throws IOException {
    long first = standby.describe().getState().getPrimary().getIndex() + 1;
    return change()
        .setReplay(
            StandbyChange.Replay.newBuilder()
                .setIncarnation(EAST)
                .setFirstIndex(first)
                .addAllEntries(primary.readLog(first, 100).getEntriesList()))
        .build();
  }

  private static StandbyChange.Builder change() {
    return StandbyChange.newBuilder();
  }
}
