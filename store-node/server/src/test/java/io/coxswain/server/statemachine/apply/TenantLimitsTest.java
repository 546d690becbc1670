package io.coxswain.server.statemachine.apply;

import static io.coxswain.server.limits.tenant.TenantFixtures.limits;
import static io.coxswain.server.limits.tenant.TenantFixtures.tenant;
import static io.coxswain.server.statemachine.apply.StateWorld.deleteOp;
import static io.coxswain.server.statemachine.apply.StateWorld.putOf;
import static io.coxswain.server.statemachine.apply.StateWorld.putOp;
import static io.coxswain.server.statemachine.apply.StateWorld.valueIs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.api.raftpb.TenantChangeResult;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The verdicts of the applier on requests of a tenant that is full.
class TenantLimitsTest {
  private static final String KILOBYTE = "v".repeat(1000);

  private StateWorld world;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    world = new StateWorld(directory);
  }

  @AfterEach
  void close() throws IOException {
    world.close();
  }

  @Test
  void historyFillsATenantUntilItIsCompacted() {
    set(tenant("t", "a/").setLimits(limits().setBytes(2500)));
    world.put("a/k", KILOBYTE);
    world.put("a/k", KILOBYTE);

    assertFull(request -> request.setPut(putOf("a/k", KILOBYTE)));
    assertFull(request -> request.setPut(putOf("a/k", "").setIgnoreValue(true)));
    world.put("b/k", KILOBYTE);
    assertThat(world.state().alarms()).isEmpty();

    world.done(request -> request.setCompaction(CompactionRequest.newBuilder().setRevision(3)));
    world.put("a/k", KILOBYTE);
  }

  @Test
  void onlyTheChosenBranchCountsAndDeletionsPassAboveTheLimit() {
    world.put("a/k", "1");
    set(tenant("t", "a/").setLimits(limits().setBytes(1)));
    TxnRequest.Builder deleteOrPut =
        TxnRequest.newBuilder()
            .addCompare(valueIs("a/k", "1"))
            .addSuccess(deleteOp("a/k", ""))
            .addFailure(putOp("b/k", ""))
            .addFailure(putOp("a/k", ""));
    RequestOp nested = RequestOp.newBuilder().setRequestTxn(deleteOrPut).build();

    world.done(txn(nested));
    assertFull(txn(nested));

    assertThat(world.contents()).isEmpty();
  }

  @Test
  void aRequestPassesTheKeyLimitUnlessItAddsKeys() {
    world.done(txn(putOp("a/1", ""), putOp("a/2", ""), putOp("b/1", "")));
    set(tenant("t", "a/").setLimits(limits().setKeys(1)));

    world.put("a/1", "changed");
    world.done(txn(deleteOp("a/2", ""), putOp("a/3", "renamed")));
    assertFull(txn(deleteOp("b/1", ""), putOp("a/4", "")));
    assertFull(
        txn(deleteOp("a/1", ""), deleteOp("a/1", "a/2"), putOp("a/4", ""), putOp("a/5", "")));
    assertFull(txn(deleteOp("a/3", "\0"), putOp("a/3", ""), putOp("a/4", "")));

    assertThat(world.contents()).containsExactly("a/1=changed", "a/3=renamed", "b/1=");
  }

  @Test
  void aKeyMustFitEveryTenantThatCoversIt() {
    set(tenant("all", "r/").setLimits(limits().setKeys(3)));
    set(tenant("events", "r/e/").setLimits(limits().setKeys(1)));
    set(
        tenant("leases", "r/l/")
            .setLimits(limits().setKeys(1))
            .setMode(TenantMode.TENANT_MODE_OBSERVE));

    world.put("r/e/1", "");
    assertFull(txn(putOp("r/e/2", "")));
    world.put("r/l/1", "");
    world.put("r/l/2", "");
    assertFull(txn(putOp("r/l/3", "")));
  }

  @Test
  void leasesHaveOwnersFromLevelTwoOn() {
    world.done(grant("ann", 1));
    world.done(request ->
        request.setCoxswainFeatureLevel(
            FeatureLevelChange.newBuilder().setLevel(2).setIncarnation(1)));
    world.done(grant("ann", 2));
    set(tenant("t").addUsers("ann").addUsers("ann-2").setLimits(limits().setLeases(2)));

    world.done(grant("ann-2", 3));
    assertFull(grant("ann", 4));
    world.done(grant("bob", 4));

    world.done(request -> request.setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(2)));
    world.done(grant("ann", 5));
  }

  @Test
  void tenantsChangeDuringAnAlarmButNotDuringAnImport() throws IOException {
    world.done(request ->
        request.setAlarm(
            AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setAlarm(AlarmType.NOSPACE)));
    set(tenant("t", "a/"));

    world.beginImport();

    assertThat(
            world.refused(request ->
                request.setCoxswainTenant(TenantChange.newBuilder().setPut(tenant("u", "b/")))))
        .isEqualTo(WireError.NOT_CAPABLE);
  }

  @Test
  void aChangeStaysOutOfTheLogAtLevelOne() {
    assertThatThrownBy(() ->
            RequestEncoder.encode(
                FeatureLevel.ONE,
                1,
                2,
                Caller.MEMBER,
                RequestKind.TENANT,
                TenantChange.getDefaultInstance()))
        .hasMessage(WireError.NOT_CAPABLE.text());
  }

  private void set(Tenant.Builder tenant) {
    assertThat(
            world.done(
                request -> request.setCoxswainTenant(TenantChange.newBuilder().setPut(tenant))))
        .isEqualTo(TenantChangeResult.getDefaultInstance());
  }

  private void assertFull(UnaryOperator<InternalRaftRequest.Builder> request) {
    assertThat(world.refused(request)).isEqualTo(WireError.NO_SPACE);
  }

  private static UnaryOperator<InternalRaftRequest.Builder> txn(RequestOp... operations) {
    return request -> request.setTxn(TxnRequest.newBuilder().addAllSuccess(List.of(operations)));
  }

  private static UnaryOperator<InternalRaftRequest.Builder> grant(String user, long id) {
    return request ->
        request
            .setHeader(request.getHeader().toBuilder().setUsername(user).setAuthRevision(1))
            .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(60));
  }
}
