package io.coxswain.server.process;

import static io.coxswain.server.limits.tenant.TenantFixtures.limits;
import static io.coxswain.server.limits.tenant.TenantFixtures.tenant;
import static io.coxswain.server.statemachine.apply.StateWorld.bytes;
import static io.coxswain.server.statemachine.apply.StateWorld.putOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DeleteTenantRequest;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.api.admin.RaiseFeatureLevelRequest;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.admin.TenantStatus;
import io.coxswain.api.admin.TenantUsage;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.harness.Poller;
import io.coxswain.harness.SingleMember;
import io.coxswain.server.base.metrics.LimitMetric;
import io.coxswain.server.base.metrics.MetricText;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tenants over the wire, on one member with authentication.
@Timeout(120)
class TenantsIT {
  private static final String FULL =
      "RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded";
  private static final Poller POLLER = new Poller(List.of(), Duration.ofSeconds(30));

  private static SingleMember member;
  private static ManagedChannel channel;
  private static Channel root;
  private static Channel ann;
  private static AdminGrpc.AdminBlockingStub admin;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    member = SingleMember.start(directory, "--bcrypt-cost=4");
    channel =
        NettyChannelBuilder.forTarget(URI.create(member.clientUrl()).getAuthority())
            .usePlaintext()
            .build();
    var auth = AuthGrpc.newBlockingStub(channel);
    for (String user : List.of("root", "ann")) {
      var _ = auth.userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword("pw").build());
    }
    var _ =
        auth.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
    var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
    root = logIn("root");
    ann = logIn("ann");
    admin = AdminGrpc.newBlockingStub(root);
    var _ = admin.raiseFeatureLevel(RaiseFeatureLevelRequest.getDefaultInstance());
  }

  @AfterAll
  static void stop() {
    channel.shutdownNow();
    member.close();
  }

  @Test
  void aLimitIsObservedThenEnforcedThenRemoved() throws Exception {
    Tenant.Builder shop = tenant("shop", "shop/").setLimits(limits().setKeys(1));
    set(shop.setMode(TenantMode.TENANT_MODE_OBSERVE));
    put("shop/1", "");
    put("shop/2", "");

    set(shop.setMode(TenantMode.TENANT_MODE_ENFORCE));
    assertThatThrownBy(() -> put("shop/3", "")).hasMessage(FULL);
    assertThatThrownBy(() -> createIfAbsent("shop/3")).hasMessage(FULL);
    assertThat(createIfAbsent("shop/1").getSucceeded()).isFalse();
    put("other", "");

    assertThat(status("shop").getKeys())
        .isEqualTo(TenantUsage.newBuilder().setUsed(2).setRejected(2).setWouldReject(1).build());
    MetricText metrics = MetricText.of(member.clientUrl());
    assertThat(
            List.of(
                LimitMetric.TENANT_USAGE,
                LimitMetric.TENANT_LIMIT,
                LimitMetric.TENANT_REJECTED,
                LimitMetric.TENANT_WOULD_REJECT))
        .map(metric -> metrics.value(metric, "tenant=shop", "resource=keys"))
        .containsExactly(2.0, 1.0, 2.0, 1.0);
    assertThat(metrics.value(LimitMetric.TENANT_WEIGHT, "tenant=shop", "mode=enforce")).isOne();
    assertThat(admin.describe(DescribeRequest.getDefaultInstance()).getTenants()).isPositive();

    DeleteTenantRequest delete = DeleteTenantRequest.newBuilder().setName("shop").build();
    assertThat(admin.deleteTenant(delete).getDeleted()).isTrue();
    assertThat(admin.deleteTenant(delete).getDeleted()).isFalse();
    put("shop/3", "");
  }

  @Test
  void theLeaderCountsAHistoryThatTakesSeveralSteps() throws InterruptedException {
    for (int i = 0; i < 18; i++) {
      put("old/k", "v".repeat(1 << 20));
    }

    set(tenant("old", "old/").setLimits(limits().setBytes(18 << 20)));
    POLLER.until("the history to be counted", () -> !status("old").getCounting());

    assertThat(status("old").getHistoryBytes() >> 20).isEqualTo(17);
    assertThatThrownBy(() -> put("old/k", "")).hasMessage(FULL);
  }

  @Test
  void leasesCountByUser() {
    LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setTTL(600).build();
    var _ = LeaseGrpc.newBlockingStub(ann).leaseGrant(grant);

    set(tenant("ann").addUsers("ann").setLimits(limits().setLeases(1)));

    assertThatThrownBy(() -> LeaseGrpc.newBlockingStub(ann).leaseGrant(grant)).hasMessage(FULL);
    var _ = LeaseGrpc.newBlockingStub(root).leaseGrant(grant);
    assertThat(status("ann").getLeases())
        .isEqualTo(TenantUsage.newBuilder().setUsed(1).setRejected(1).build());
  }

  @Test
  void onlyRootManagesTenantsAndOnlyValidOnes() {
    var asAnn = AdminGrpc.newBlockingStub(ann);
    assertThatThrownBy(() -> asAnn.putTenant(PutTenantRequest.getDefaultInstance()))
        .hasMessageStartingWith("PERMISSION_DENIED");
    assertThatThrownBy(() -> asAnn.deleteTenant(DeleteTenantRequest.getDefaultInstance()))
        .hasMessageStartingWith("PERMISSION_DENIED");
    assertThatThrownBy(() -> asAnn.listTenants(ListTenantsRequest.getDefaultInstance()))
        .hasMessageStartingWith("PERMISSION_DENIED");

    set(tenant("first", "taken/"));
    assertThatThrownBy(() -> set(tenant("second")))
        .hasMessageStartingWith("INVALID_ARGUMENT: tenant second");
    assertThatThrownBy(() -> set(tenant("second", "taken/")))
        .hasMessageStartingWith("FAILED_PRECONDITION: cannot set tenant second");
  }

  private static Channel logIn(String user) {
    AuthenticateRequest login =
        AuthenticateRequest.newBuilder().setName(user).setPassword("pw").build();
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
        AuthGrpc.newBlockingStub(channel).authenticate(login).getToken());
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static void set(Tenant.Builder tenant) {
    var _ = admin.putTenant(PutTenantRequest.newBuilder().setTenant(tenant).build());
  }

  private static TenantStatus status(String name) {
    return admin.listTenants(ListTenantsRequest.getDefaultInstance()).getTenantsList().stream()
        .filter(status -> status.getTenant().getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static void put(String key, String value) {
    var _ = KVGrpc.newBlockingStub(root).put(putOf(key, value).build());
  }

  private static TxnResponse createIfAbsent(String key) {
    return KVGrpc.newBlockingStub(root)
        .txn(
            TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(bytes(key)).setVersion(0))
                .addSuccess(RequestOp.newBuilder().setRequestPut(putOf(key, "")))
                .build());
  }
}
