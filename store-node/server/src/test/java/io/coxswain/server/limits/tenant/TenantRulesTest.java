package io.coxswain.server.limits.tenant;

import static io.coxswain.server.limits.tenant.TenantFixtures.limits;
import static io.coxswain.server.limits.tenant.TenantFixtures.tenant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.admin.Tenant;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TenantRulesTest {
  @ParameterizedTest(name = "{1}")
  @MethodSource
  void anInvalidTenantIsRejectedInOneShortLine(Tenant.Builder tenant, String words) {
    assertThatThrownBy(() -> TenantRules.validate(tenant.build()))
        .hasMessageContaining(words)
        .hasMessageMatching("[ -~]{1,250}");
  }

  static Stream<Arguments> anInvalidTenantIsRejectedInOneShortLine() {
    return Stream.of(
        Arguments.of(tenant("", "a"), "1 to 128 letters"),
        Arguments.of(tenant("a\n\033", "a"), "1 to 128 letters"),
        Arguments.of(tenant("n".repeat(5000), "a"), "1 to 128 letters"),
        Arguments.of(tenant("t"), "needs a user or a prefix"),
        Arguments.of(tenant("t").addUsers(""), "1 to 256 bytes"),
        Arguments.of(tenant("t").addAllUsers(Collections.nCopies(33, "u")), "at most 32"),
        Arguments.of(tenant("t", "p".repeat(4097)), "at most 4096 bytes"),
        Arguments.of(tenant("t", "a").setWeight(-1), "at most 1000"),
        Arguments.of(tenant("t", "a").setModeValue(9), "enforce or observe"),
        Arguments.of(tenant("t", "a").setLimits(limits().setBytes(-1)), "must be positive"),
        Arguments.of(tenant("t", "a").setLimits(limits().setLeases(1)), "needs a user"),
        Arguments.of(tenant("t").addUsers("u").setLimits(limits().setKeys(1)), "needs a prefix"));
  }

  @Test
  void theWeightDefaultsToOneAndARepeatedUserCountsOnce() {
    assertThat(TenantRules.validate(tenant("t").clearWeight().addUsers("u").addUsers("u").build()))
        .isEqualTo(tenant("t").addUsers("u").build());
  }

  @Test
  void tenantsShareNeitherUsersNorPrefixes() {
    List<Tenant> existing = List.of(tenant("old", "a/").addUsers("ann").build());

    assertThat(conflict(existing, tenant("new", "a/")))
        .contains("prefix \"a/\" belongs to tenant old");
    assertThat(conflict(existing, tenant("new").addUsers("ann")))
        .contains("user \"ann\" belongs to tenant old");
    assertThat(conflict(existing, tenant("new", "a/b/"))).isEmpty();
    assertThat(conflict(existing, tenant("old", "a/"))).isEmpty();
  }

  @Test
  void tenantsAreBoundedInNumberAndSize() {
    List<Tenant> many =
        IntStream.range(0, 256)
            .mapToObj(i -> tenant("t" + i, i + "p".repeat(4070)).build())
            .toList();

    assertThat(conflict(many, tenant("new", "a"))).contains("maximum of 256");
    assertThat(conflict(many, tenant("t0", "a"))).isEmpty();
    assertThat(conflict(many, tenant("t0", "a".repeat(4096), "b".repeat(4096)))).contains("1 MiB");
  }

  private static String conflict(List<Tenant> existing, Tenant.Builder tenant) {
    return TenantRules.findConflict(existing, tenant.build()).orElse("");
  }
}
