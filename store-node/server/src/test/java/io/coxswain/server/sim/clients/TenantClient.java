package io.coxswain.server.sim.clients;

import static io.coxswain.server.limits.tenant.TenantFixtures.limits;
import static io.coxswain.server.limits.tenant.TenantFixtures.tenant;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.server.node.MemberCore;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.coxswain.server.storage.mvcc.TenantSpace;

/// Sets and removes tenants while other clients write. One has tight limits on the keys of [ChurnClient], which tolerates rejections.
/// The other covers all keys, so its usage must equal the store's own counters.
public final class TenantClient {
  private static final long PAUSE_NANOS_MAX = 8_000_000_000L;
  private static final Tenant ALL = tenant("all", "").build();

  /// The part of the database size that is not keys.
  private static final long EMPTY_DB_BYTES = 4 * 4096;

  /// The record without a key that a restore writes at the bumped revision.
  private static final long BUMP_MARKER_BYTES = 17;

  private final SimulatedCluster cluster;
  private final SeededRandomness random;
  private final ClientPace pace;

  public TenantClient(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.world().split();
    this.pace = new ClientPace(cluster.world(), PAUSE_NANOS_MAX);
    change();
  }

  public void stop() {
    pace.stop();
  }

  /// Compares the usage with the store's counters on every member.
  public void check() {
    for (MemberCore.Running member : cluster.running()) {
      TenantSpace space = member.state().tenantSpace();
      if (space.tenants().findByName(ALL.getName()).isPresent() && !space.isCountingHistory()) {
        assertThat(space.usageOf(ALL).keys())
            .as("keys of a tenant")
            .isEqualTo(member.state().keyCount());
        assertThat(space.usageOf(ALL).bytes())
            .as("bytes of a tenant")
            .isEqualTo(
                member.state().dbSizeBytes()
                    - EMPTY_DB_BYTES
                    - (cluster.hasRevisionMarker() ? BUMP_MARKER_BYTES : 0));
        cluster.count(Mark.TENANT_CHECKED);
      }
    }
  }

  private void change() {
    pace.later(() -> {
      TenantChange next = randomChange().build();
      cluster.call(
          cluster.anyHost(),
          member -> member.requests().propose(RequestKind.TENANT, next),
          (_, _) -> change());
    });
  }

  private TenantChange.Builder randomChange() {
    Tenant tenant =
        random.chance(0.5)
            ? ALL
            : tenant("churn", "churn-")
                .setLimits(limits().setBytes(random.below(20_000)).setKeys(random.below(8)))
                .build();
    return random.chance(0.2)
        ? TenantChange.newBuilder().setDelete(tenant.getName())
        : TenantChange.newBuilder().setPut(tenant);
  }
}
