package io.coxswain.server.frontend.api;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.frontend.api.FakeMember.Proposed;
import io.coxswain.server.limits.tenant.Tenants;
import io.coxswain.server.statemachine.contract.Proposals.Applied;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ScheduledWritesTest {
  private final ApiUnderTest api = new ApiUnderTest();
  private final KVGrpc.KVFutureStub kv = KVGrpc.newFutureStub(api.channel);
  private final Queue<Runnable> log = new ArrayDeque<>();

  @AfterEach
  void close() {
    api.close();
  }

  private List<Future<?>> floodEvents(TenantMode mode) {
    Tenant.Builder events = Tenant.newBuilder().setName("events").setWeight(1).setMode(mode);
    api.member.tenants = Tenants.of(List.of(events.addPrefixes(copyFromUtf8("/events/")).build()));
    api.member.applying =
        proposed -> {
          CompletableFuture<Applied> applied = new CompletableFuture<>();
          log.add(() -> applied.complete(api.member.apply(proposed)));
          return applied;
        };
    return IntStream.range(0, 100).<Future<?>>mapToObj(i -> kv.txn(write("/events/" + i))).toList();
  }

  private static TxnRequest write(String key) {
    PutRequest.Builder put = PutRequest.newBuilder().setKey(copyFromUtf8(key));
    return TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put)).build();
  }

  private void applyAll() {
    while (!log.isEmpty()) {
      log.remove().run();
      api.runLoop();
    }
  }

  @Test
  void aNodeLeaseOvertakesEventsOnTheSameConnection() {
    List<Future<?>> events = floodEvents(TenantMode.TENANT_MODE_ENFORCE);

    var _ = kv.txn(write("/leases/node"));

    assertThat(api.member.proposed).hasSizeLessThan(10);
    assertThat(api.member.proposed.getLast().request()).isEqualTo(write("/leases/node"));
    applyAll();
    assertThat(events).allMatch(each -> each.state() == Future.State.SUCCESS);
  }

  @Test
  void observeModeDelaysNothing() {
    floodEvents(TenantMode.TENANT_MODE_OBSERVE);

    assertThat(api.member.proposed).hasSize(100);
  }

  @Test
  void revocationsAndCompactionAreNotQueued() {
    floodEvents(TenantMode.TENANT_MODE_ENFORCE);
    api.member.proposed.clear();

    for (int i = 1; i <= 20; i++) {
      var _ = kv.compact(CompactionRequest.newBuilder().setRevision(i).build());
      var _ =
          LeaseGrpc.newFutureStub(api.channel)
              .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(i).build());
    }

    assertThat(api.member.proposed)
        .extracting(Proposed::kind)
        .hasSize(40)
        .containsOnly(RequestKind.COMPACTION, RequestKind.LEASE_REVOKE);
  }

  @Test
  void aWriteThatIsCancelledInTheQueueIsNotProposed() {
    floodEvents(TenantMode.TENANT_MODE_ENFORCE).getLast().cancel(true);

    applyAll();

    assertThat(api.member.proposed)
        .extracting(Proposed::request)
        .hasSize(99)
        .doesNotContain(write("/events/99"));
  }
}
