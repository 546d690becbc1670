package io.coxswain.server.cluster.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.auth.User;
import io.coxswain.api.backup.ReplayStart;
import io.coxswain.api.standby.LogPosition;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.server.base.config.ConfigRefused;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.config.RestoreConfig;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.version.FormatFile;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.cluster.bootstrap.Bootstrap;
import io.coxswain.server.cluster.bootstrap.NewCluster;
import io.coxswain.server.cluster.bootstrap.Restore;
import io.coxswain.server.cluster.bootstrap.StagedRestore;
import io.coxswain.server.cluster.bootstrap.UrlComparison;
import io.coxswain.server.cluster.state.StateDirectory;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.tenant.TenantFixtures;
import io.coxswain.server.sim.ModelStateStore;
import io.coxswain.server.sim.PowerCut;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.statemachine.apply.AppliedMetadata;
import io.coxswain.server.statemachine.apply.ReplayStarts;
import io.coxswain.server.statemachine.apply.ReplicatedState;
import io.coxswain.server.statemachine.apply.StandbyGate;
import io.coxswain.server.statemachine.auth.AuthReads;
import io.coxswain.server.statemachine.auth.StoredAuth;
import io.coxswain.server.storage.mvcc.KvHashResult;
import io.coxswain.server.storage.mvcc.MvccStore;
import io.coxswain.server.storage.mvcc.TenantSpace;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RestoreTest {
  private static final String KEEP_REVISIONS = "--bump-revision=0";

  private final ExportedStore source = new ExportedStore();
  private final SeededRandomness random = new SeededRandomness(1);
  private SimulatedDisk disk = new SimulatedDisk(random);

  RestoreTest() throws IOException {
    source.change(new Random(1), 60, 500);
  }

  @Test
  void afterAPowerCutAtAnyMomentNoMemberStartsFromAPartAndItCanBeRunAgain() throws Exception {
    byte[] snapshot = source.snapshot();
    int repeated = 0;
    boolean cut = true;
    for (int changes = 0; cut; changes++) {
      disk = new SimulatedDisk(random);
      disk.trouble().cutPowerAfter(changes);
      try {
        restore(snapshot, KEEP_REVISIONS);
        cut = false;
      } catch (PowerCut _) {
        // the disk is looked at below
      }
      disk.crash();
      if (cut && disk.exists(DataLayout.RESTORING)) {
        assertThatThrownBy(this::start).hasMessageContaining("RESTORE_UNFINISHED");
        restore(snapshot, KEEP_REVISIONS);
        repeated++;
      } else if (cut && !disk.exists(DataLayout.MEMBER)) {
        continue;
      }
      assertThat(start()).isEqualTo(source.kv.hash(0));
    }
    assertThat(repeated).isGreaterThan(10);
  }

  @Test
  void aStagedRestoreIsTakenOnceAndTheDataBeforeStayWheneverThePowerFails() throws IOException {
    boolean cut = true;
    for (int changes = 0; cut; changes++) {
      disk = new SimulatedDisk(random);
      makeDurable("member/old");
      makeDurable("staged/r/member/new");
      StagedRestore.swapIn(disk, "another");
      disk.trouble().cutPowerAfter(changes);
      try {
        StagedRestore.swapIn(disk, "r");
        cut = false;
      } catch (PowerCut _) {
        /* it starts again */
      }
      disk.crash();
      StagedRestore.swapIn(disk, "r");
      makeDurable("staged/r/member/again");
      StagedRestore.swapIn(disk, "r");
      assertThat(disk.list("member")).containsExactly("new");
      assertThat(disk.list("replaced/r/member")).containsExactly("old");
    }
  }

  private void makeDurable(String directory) throws IOException {
    disk.createDirectories(directory);
    for (int end = directory.lastIndexOf('/'); end > 0; end = directory.lastIndexOf('/', end - 1)) {
      disk.syncDirectory(directory.substring(0, end));
    }
    disk.syncDirectory("");
  }

  @Test
  void lockedUsersLoseTheirRolesAndRootItsPassword() throws IOException {
    source.apply(batch -> {
      StoredAuth.markAuthEnabled(batch);
      for (String name : List.of("ann", "root")) {
        new StoredAuth()
            .restore(
                batch,
                User.newBuilder()
                    .setName(ByteString.copyFromUtf8(name))
                    .setPassword(ByteString.copyFromUtf8("hash"))
                    .addRoles("root")
                    .build());
      }
    });
    assertThatThrownBy(() -> restore(source.snapshot(), "--users=keep-if-off"))
        .hasMessageContaining("authentication enabled");
    assertThat(restore(source.snapshot(), "--users=lock").locked()).containsExactly("ann [root]");
    AuthReads auth =
        new StoredAuth(
                ModelStateStore.on(disk, random)
                    .open(new StateDirectory(disk).recoverCurrent(2))
                    .view())
            .status();
    assertThat(auth.isEnabled()).isTrue();
    assertThat(auth.rolesOf("ann")).isEmpty();
    assertThat(auth.password("root")).contains(new AuthReads.Password("", true));
  }

  @Test
  void byDefaultNoRevisionAfterTheSnapshotIsReused() throws Exception {
    long raised = source.kv.currentRevision() + RestoreConfig.DEFAULT_BUMP;

    restore(source.snapshot());

    MvccStore restored =
        MvccStore.open(
            ModelStateStore.on(disk, random).open(new StateDirectory(disk).recoverCurrent(2)));
    assertThat(restored.currentRevision()).isEqualTo(raised);
    assertThat(restored.compactedRevision()).isEqualTo(raised);
  }

  @ParameterizedTest
  @CsvSource({
    "--users=keep, 1000000000",
    "--stage=s, 1000000000",
    "--mark-compacted, 1000000000",
    "--standby=false --importing=false, 1000000000",
    "--bump-revision=5, 5",
    "--bump-revision 5 --mark-compacted, 5",
    "--bump-revision=0, 0",
    "--mark-compacted=false, 0",
    "--standby, 0",
    "--importing, 0"
  })
  void onlyAMigrationOrAStandbyKeepsItsRevisions(String flags, long bump) {
    assertThat(config(flags.split(" ", -1)).bumpRevision()).isEqualTo(bump);
  }

  @Test
  void aMemberIsNeverOverwritten() throws Exception {
    restore(source.snapshot(), KEEP_REVISIONS);
    byte[] empty = new ExportedStore().snapshot();
    assertThatThrownBy(() -> restore(empty)).hasMessageContaining("already contains a member");
    assertThat(start()).isEqualTo(source.kv.hash(0));
  }

  @Test
  void onlyMembersWithTheSameDataShareACluster() throws IOException {
    byte[] snapshot = source.snapshot();
    NodeConfig.Bootstrap flags = config().member().bootstrap();
    assertThat(clusterOf(snapshot))
        .isEqualTo(clusterOf(snapshot, "--name=b"))
        .isNotEqualTo(clusterOf(snapshot, "--bump-revision", "5", "--mark-compacted"))
        .isNotEqualTo(clusterOf(new ExportedStore().snapshot()))
        .isNotEqualTo(NewCluster.of(flags.cluster(), flags.token()).clusterId());
  }

  @ParameterizedTest
  @EnumSource
  void theNewClusterGetsTheFeatureLevelOfTheSnapshot(FeatureLevel level) throws IOException {
    AppliedMetadata empty = ReplicatedState.readAppliedMetadata(source.store, ExportedStore.TIMING);
    ReplayStart start =
        ReplayStart.newBuilder().setFeatureLevel(level.number()).setIncarnation(7).build();
    source.apply(batch -> ReplayStarts.put(batch, empty, start));

    restore(source.snapshot());

    assertThat(new FormatFile(disk).read()).isEqualTo(level);
    StateStore state =
        ModelStateStore.on(disk, random).open(new StateDirectory(disk).recoverCurrent(2));
    assertThat(
            ReplicatedState.readAppliedMetadata(state, ExportedStore.TIMING)
                .features()
                .incarnation())
        .as("its first leader draws another incarnation ID")
        .isZero();
  }

  @Test
  void aStandbyStartsAtItsSnapshotsPositionInThePrimarysLog() throws IOException {
    AppliedMetadata empty = ReplicatedState.readAppliedMetadata(source.store, ExportedStore.TIMING);
    assertThatThrownBy(() -> restore(source.snapshot(), "--standby"))
        .hasMessageContaining("below feature level 2");
    ReplayStart.Builder start =
        ReplayStart.newBuilder().setIndex(40).setFeatureLevel(2).setIncarnation(7);
    start.getStandbyBuilder().setRole(StandbyState.Role.FENCED);
    source.apply(batch -> ReplayStarts.put(batch, empty, start.build()));
    assertThatThrownBy(() -> restore(source.snapshot(), "--standby"))
        .hasMessageContaining("a standby or fenced");
    start.getStandbyBuilder().clearRole();
    source.apply(batch -> ReplayStarts.put(batch, empty, start.build()));

    restore(source.snapshot(), "--standby");

    StateStore state =
        ModelStateStore.on(disk, random).open(new StateDirectory(disk).recoverCurrent(2));
    try (StateStore.View view = state.view()) {
      LogPosition primary = StandbyGate.load(view).getPrimary();
      assertThat(List.of(primary.getIncarnation(), primary.getIndex())).containsExactly(7L, 40L);
    }
    assertThatThrownBy(() -> config("--standby", "--bump-revision=5", "--mark-compacted"))
        .hasMessageContaining("--standby keeps the primary's revisions");
  }

  @Test
  void tenantsSurviveARestoreButNotAnImport() throws IOException {
    Tenant tenant = TenantFixtures.tenant("t", "k1").build();
    source.apply(batch -> source.kv.tenantAccounts().put(batch, tenant));
    TenantSpace.Usage usage = source.kv.tenantSpace().usageOf(tenant);
    assertThat(usage.historyBytes()).isPositive();

    assertThat(restoredTenants(KEEP_REVISIONS).usageOf(tenant)).isEqualTo(usage);
    assertThat(new FormatFile(disk).read()).isEqualTo(FeatureLevel.TWO);
    assertThat(restoredTenants("--bump-revision=9", "--mark-compacted").usageOf(tenant).bytes())
        .isEqualTo(usage.liveBytes());
    assertThat(restoredTenants("--importing").tenants().all()).isEmpty();
  }

  @Test
  void aSnapshotWithAnInvalidTenantIsRefused() throws IOException {
    source.apply(
        batch -> source.kv.tenantAccounts().put(batch, TenantFixtures.tenant("a b", "k").build()));

    assertThatThrownBy(this::restoredTenants).hasMessageContainingAll("bucket meta", "tenant name");
  }

  private TenantSpace restoredTenants(String... flags) throws IOException {
    disk = new SimulatedDisk(random);
    restore(source.snapshot(), flags);
    return MvccStore.open(
            ModelStateStore.on(disk, random).open(new StateDirectory(disk).recoverCurrent(2)))
        .tenantSpace();
  }

  @Test
  void aSnapshotOfANewerFeatureLevelIsRefused() throws IOException {
    byte[] snapshot = source.snapshot();
    byte[] start =
        ReplayStart.newBuilder()
            .setTiming(ReplayStarts.toWire(ExportedStore.TIMING))
            .setFeatureLevel(1)
            .build()
            .toByteArray();
    snapshot[Bytes.indexOf(snapshot, start) + start.length - 1] = 99;

    assertThatThrownBy(() -> restore(snapshot, "--skip-hash-check"))
        .hasMessageContainingAll("it has feature level 99", "[FORMAT_TOO_NEW]");
  }

  @Test
  void damageIsNamedWithItsOffset() {
    byte[] good = source.snapshot();
    byte[] flipped = good.clone();
    flipped[2 * 4096] ^= 1;
    assertThatThrownBy(() -> restore(new byte[0])).hasMessageContaining("is not an etcd snapshot");
    assertThatThrownBy(() -> restore(Arrays.copyOf(good, 9000)))
        .hasMessageContainingAll("truncated: its header", "offset 9000");
    assertThatThrownBy(() -> restore(Arrays.copyOf(good, good.length - 32)))
        .hasMessageContaining("--skip-hash-check");
    assertThatThrownBy(() -> restore(flipped)).hasMessageContaining("does not match its checksum");
    assertThatThrownBy(() -> restore(flipped, "--skip-hash-check"))
        .hasMessageContainingAll("wrong page ID", "offset 8192");
  }

  @Test
  void aWrongChecksumLeavesNoMemberEvenIfTheImportSucceeds() {
    byte[] snapshot = source.snapshot();
    snapshot[snapshot.length - 1] ^= 1;

    assertThatThrownBy(() -> restore(snapshot)).hasMessageContaining("does not match its checksum");
    assertThatThrownBy(this::start).hasMessageContaining("RESTORE_UNFINISHED");
  }

  @ParameterizedTest
  @CsvSource({
    "--bump-revision=0 --mark-compacted,contradicts --bump-revision=0",
    "--bump-revision=5 --mark-compacted=false,contradicts --bump-revision=5",
    "--importing --bump-revision=5,preserves etcd's revisions",
    "--importing --mark-compacted,preserves etcd's revisions",
    "--standby --mark-compacted,keeps the primary's revisions",
    "--bump-revision=-1,must be a number",
    "--stage=../a,letters",
    "--users=all,must be keep",
    "--from,needs --from FILE",
    "--name=c,find local name"
  })
  void flagsThatMakeNoSenseAreRefused(String flags, String words) {
    assertThatThrownBy(() -> config(flags.split(" ", -1)))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining(words);
  }

  private long clusterOf(byte[] snapshot, String... flags) throws IOException {
    disk = new SimulatedDisk(random);
    return restore(snapshot, flags).identity().clusterId();
  }

  private Restore.Restored restore(byte[] snapshot, String... flags) throws IOException {
    return new Restore(
            disk, ModelStateStore.on(disk, random), MemoryPlan.DEFAULT, ExportedStore.TIMING)
        .run(Restore.Request.of(ExportedStore.fileOf(snapshot), config(flags), Runnable::run));
  }

  private static RestoreConfig config(String... flags) {
    Stream<String> usual =
        Stream.of("file", "--name=a", "--initial-cluster=a=http://a:1,b=http://b:1");
    return RestoreConfig.read(Stream.concat(usual, Stream.of(flags)).toList(), Map.of(), _ -> "");
  }

  /// The hash of the state that a member finds.
  private KvHashResult start() throws IOException, InterruptedException {
    Bootstrap bootstrap =
        new Bootstrap(disk, config().member(), random, new UrlComparison(Optional::of));
    long index =
        bootstrap
            .plan(_ -> {
              throw new AssertionError("it knows its cluster");
            })
            .openWal()
            .recovered()
            .snapshot()
            .index();
    assertThat(index).isEqualTo(2);
    return MvccStore.open(
            ModelStateStore.on(disk, random).open(new StateDirectory(disk).recoverCurrent(index)))
        .hash(0);
  }
}
