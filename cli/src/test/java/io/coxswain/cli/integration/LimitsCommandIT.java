package io.coxswain.cli.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.coxswain.api.admin.DeleteTenantRequest;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.admin.TenantStatus;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.storeclient.Tenant;
import io.coxswain.operator.storeclient.TenantChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `limits`, the tenants in `top`, and the operator's client for tenants, against real members.
@ExtendWith(SharedMembers.Resolver.class)
class LimitsCommandIT {
  private final SharedMembers members;
  private final MemberProcess first;
  private final Cli cli;

  LimitsCommandIT(SharedMembers members) throws InterruptedException {
    this.members = members;
    this.first = members.member("config-0");
    this.cli = Cli.at(first.address());
    first.await(
        "feature level 2",
        () ->
            first
                    .admin()
                    .describe(DescribeRequest.getDefaultInstance())
                    .getIdentity()
                    .getClusterFeatureLevel()
                >= 2);
    members.leader();
  }

  @AfterEach
  void removeTenantsAndKeys() {
    for (TenantStatus left :
        first.admin().listTenants(ListTenantsRequest.getDefaultInstance()).getTenantsList()) {
      var _ =
          first
              .admin()
              .deleteTenant(
                  DeleteTenantRequest.newBuilder().setName(left.getTenant().getName()).build());
    }
    var _ =
        first
            .kv()
            .deleteRange(
                DeleteRangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("team/"))
                    .setRangeEnd(ByteString.copyFromUtf8("team0"))
                    .build());
  }

  private Cli.Result limits(String flags) {
    return cli.run(("limits " + flags).split(" ", -1));
  }

  @Test
  void limitsAreSetEnforcedShownChangedAndRemoved() throws IOException {
    assertThat(
            limits(
                    "--set team --prefix team/ --for-user app --max-bytes 1Mi --max-keys 1"
                        + " --max-leases 3 --max-watchers 4 --weight 5")
                .ok())
        .contains("team was created");
    first.put("team/a", "1");
    for (String pod : SharedMembers.PODS) {
      assertThatThrownBy(() -> members.member(pod).put("team/b", "2"))
          .hasMessageContaining("database space exceeded");
    }
    String usage = "team +Enforce +[0-9]+/1Mi +0 +1/1 +0/3 +0/4 +3\n";
    assertThat(cli.run("limits").ok())
        .containsPattern("team +5 +app +team/")
        .containsPattern(usage);
    assertThat(cli.run("top", "--seconds=1").ok()).containsPattern(usage);

    limits("--set team --mode observe --max-leases 0").ok();
    first.put("team/b", "2");
    JsonNode team = limits("-o json").json().at("/tenants/0");
    assertThat(team.path("keys").toString())
        .isEqualTo("{\"used\":2,\"limit\":1,\"rejected\":3,\"wouldReject\":1}");
    assertThat(team.at("/leases/limit").asText()).isEqualTo("0");

    limits("--remove team").ok();
    assertThat(cli.run("limits").ok()).startsWith("No limits are set");
  }

  @Test
  void aRejectedChangeNamesItsCause() {
    limits("--set earlier --prefix a/").ok();

    assertThat(limits("--set later --prefix a/").error()).contains("not changed", "earlier");
    assertThat(limits("--set earlier --max-leases 1").error()).contains("not changed", "user");
    assertThat(limits("--set typo --max-keys 1").error()).contains("add --prefix");
    assertThat(limits("--set coxswain:a --prefix b/").error()).contains("reserved");
    assertThat(limits("--remove typo").error()).contains("there is no tenant typo");
  }

  @Test
  void thePluginListsTheOperatorsTenantsButDoesNotChangeThem(@TempDir Path directory)
      throws IOException {
    Tenant tenant =
        new Tenant(
            "coxswain:user:app",
            Set.of("app", "app-2"),
            Set.of("", "é/"),
            new Tenant.Limits(1, 2, 3, 4, 5, true));
    Endpoint member = new Endpoint("127.0.0.1", first.clientPort());
    try (StoreAdmin operator = new GrpcStoreAdmin(MemberDeadlines.PORT_FORWARD);
        MockStoreCluster cluster = new MockStoreCluster(members)) {
      assertThat(operator.applyChange(member, new TenantChange.Put(tenant)).failureReason())
          .isEmpty();
      assertThat(operator.listTenants(member).response().orElseThrow()).containsExactly(tenant);
      assertThat(operator.describe(member).response().map(MemberReport::hasTenants)).contains(true);

      Cli plugin = Cli.plugin(cluster.api.kubeconfig(directory, "shop"));
      assertThat(plugin.run("limits").ok()).contains(tenant.name(), "(all keys), é/");
      assertThat(plugin.run("limits", "--remove", tenant.name()).error()).contains("spec.auth");
      assertThat(plugin.run("limits", "--set=a", "--prefix=a/").error()).contains("spec.auth");

      assertThat(
              operator.applyChange(member, new TenantChange.Delete(tenant.name())).failureReason())
          .isEmpty();
      assertThat(operator.listTenants(member).response().orElseThrow()).isEmpty();
    }
  }
}
