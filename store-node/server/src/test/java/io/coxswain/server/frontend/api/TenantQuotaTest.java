package io.coxswain.server.frontend.api;

import static io.coxswain.server.limits.tenant.TenantFixtures.limits;
import static io.coxswain.server.limits.tenant.TenantFixtures.tenant;
import static io.coxswain.server.statemachine.apply.StateWorld.putOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.PutResponse;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.statemachine.apply.StateWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The check of tenant limits before a proposal.
class TenantQuotaTest {
  private final ApiUnderTest server = new ApiUnderTest();
  private final FakeMember member = server.member;
  private StateWorld state;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    state = new StateWorld(directory);
  }

  @AfterEach
  void close() throws IOException {
    server.close();
    state.close();
  }

  @Test
  void aMemberThatLagsCatchesUpBeforeItRejects() {
    set(tenant("t", "a/").setLimits(limits().setBytes(1)));
    member.readable = new CompletableFuture<>();
    Caught<PutRequest, PutResponse> put = put("a/k");

    set(tenant("t", "a/").setLimits(limits().setBytes(1000)));
    member.readable.complete(null);
    server.runLoop();

    assertThat(put.messages).hasSize(1);
  }

  @Test
  void aFullTenantProposesNothingNotEvenAnAlarm() {
    set(tenant("t", "a/").setLimits(limits().setBytes(1)));
    member.quotaBytes = 1;
    Caught<TxnRequest, TxnResponse> txn = Caught.all();

    KVGrpc.newStub(server.channel)
        .txn(
            TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(putOf("a/k", "")))
                .build(),
            txn);

    assertFull(put("a/k"));
    assertFull(txn);
    assertThat(member.proposed).isEmpty();
  }

  @Test
  void aLargeTenantLeavesTheRestOfTheKeyIndexToOthers() {
    String longKey = "a/" + "k".repeat(2000);
    state.put(longKey, "");
    set(tenant("large", "a/").setLimits(limits().setBytes(1L << 40)));
    set(tenant("small", "b/").setLimits(limits().setBytes(1L << 40)));
    assertThat(put("a/early").messages).hasSize(1);

    member.memory.setUsed(Share.KEY_INDEX, member.memory.bytesMax(Share.KEY_INDEX) - 1000);

    assertFull(put("a/new"));
    assertThat(put(longKey).messages).hasSize(1);
    assertThat(put("b/new").messages).hasSize(1);
  }

  private void set(Tenant.Builder tenant) {
    state.done(request -> request.setCoxswainTenant(TenantChange.newBuilder().setPut(tenant)));
    member.tenantSpace = state.kv().tenantSpace();
    member.tenants = member.tenantSpace.tenants();
  }

  private Caught<PutRequest, PutResponse> put(String key) {
    Caught<PutRequest, PutResponse> caught = Caught.all();
    KVGrpc.newStub(server.channel).put(putOf(key, "").build(), caught);
    server.runLoop();
    return caught;
  }

  private static void assertFull(Caught<?, ?> call) {
    assertThat(call.failure().getDescription()).isEqualTo(WireError.NO_SPACE.text());
  }
}
