package io.coxswain.server.limits.tenant;

import static io.coxswain.server.limits.tenant.TenantFixtures.tenant;
import static io.coxswain.server.statemachine.apply.StateWorld.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Tenant;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TenantsTest {
  @Test
  void lookupsAndRangesAgreeWithAComparisonOfEveryPrefix() {
    Random random = new Random(1);
    for (int run = 0; run < 200; run++) {
      List<Tenant.Builder> builders = List.of(tenant("a"), tenant("b"), tenant("c"));
      Stream.generate(() -> randomKey(random))
          .limit(8)
          .distinct()
          .forEach(prefix -> builders.get(random.nextInt(3)).addPrefixes(prefix));
      Tenants tenants = Tenants.of(builders.stream().map(Tenant.Builder::build).toList());
      ByteString key = randomKey(random).concat(randomKey(random));

      List<Tenant> expected =
          tenants.all().stream()
              .filter(tenant -> longestPrefix(tenant, key) >= 0)
              .sorted(Comparator.comparingInt(tenant -> -longestPrefix(tenant, key)))
              .toList();

      assertThat(tenants.tenantsOfKey(key)).isEqualTo(expected);
      assertThat(tenants.all())
          .allSatisfy(tenant ->
              assertThat(Tenants.rangesOf(tenant))
                  .filteredOn(range -> range.contains(key))
                  .hasSize(expected.contains(tenant) ? 1 : 0));
    }
  }

  @Test
  void aRequestUsesTheShareOfAPrefixOnlyIfNoOtherUserOwnsIt() {
    Tenant ann = tenant("ann", "a/").addUsers("ann").build();
    Tenant events = tenant("events", "a/events/").build();
    Tenants tenants = Tenants.of(List.of(ann, events));

    assertThat(tenants.findForRequest("ann", bytes("a/events/1"))).contains(events);
    assertThat(tenants.findForRequest("ann", bytes("elsewhere"))).contains(ann);
    assertThat(tenants.findForRequest("ann", ByteString.EMPTY)).contains(ann);
    assertThat(tenants.findForRequest("bob", bytes("a/1"))).isEmpty();
  }

  /// Of the bytes 0xFF, 0 and 1.
  private static ByteString randomKey(Random random) {
    byte[] key = new byte[random.nextInt(4)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (random.nextInt(3) - 1);
    }
    return ByteString.copyFrom(key);
  }

  private static int longestPrefix(Tenant tenant, ByteString key) {
    return tenant.getPrefixesList().stream()
        .filter(key::startsWith)
        .mapToInt(ByteString::size)
        .max()
        .orElse(-1);
  }
}
