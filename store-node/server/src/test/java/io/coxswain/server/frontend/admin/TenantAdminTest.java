package io.coxswain.server.frontend.admin;

import static io.coxswain.server.limits.tenant.TenantFixtures.tenant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.frontend.api.FakeMember;
import io.coxswain.server.statemachine.contract.ClusterRole;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantAdminTest {
  @ParameterizedTest
  @CsvSource({"ONE, false, need feature level 2", "TWO, true, during an import"})
  void nothingIsProposedWhileTheClusterCannotHaveTenants(
      FeatureLevel level, boolean importing, String words) {
    FakeMember member = new FakeMember();
    TenantAdmin admin =
        new TenantAdmin(
            member,
            member,
            () -> level,
            () -> importing ? ClusterRole.IMPORTING : ClusterRole.PRIMARY,
            member::tenants,
            List::of);

    assertThatThrownBy(
            admin.put(PutTenantRequest.newBuilder().setTenant(tenant("t", "a/")).build())::join)
        .hasMessageContainingAll("FAILED_PRECONDITION", words);
    assertThat(member.proposed).isEmpty();
  }
}
