package io.coxswain.server.limits.pacing;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.tenant.TenantMeters;
import io.coxswain.server.limits.tenant.Tenants;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A member whose threads start late once the floods take more than its spare CPU.
class PacerTest {
  private static final long MILLI = 1_000_000;
  private static final Holder NOISY = Holder.user("noisy");
  private static final Holder QUIET = Holder.user("quiet");
  private static final Holder DOUBLE = Holder.user("double");

  private final FakeClock clock = new FakeClock();
  private final TenantMeters meters = new TenantMeters();
  private Tenants tenants = tenants(TenantMode.TENANT_MODE_ENFORCE);
  private final Pacer pacer = new Pacer(clock, () -> tenants, meters);

  /// The share of a CPU that each holder asks for.
  private final Map<Holder, Double> demand = new HashMap<>(Map.of(NOISY, 1.0, QUIET, 0.01));

  private double spare = 0.3;
  private Work quietWork = Work.RANGE;
  private long timerResolution;
  private boolean quietWritesElsewhere;
  private double recentLoad;
  private long untilTick;

  private static Tenants tenants(TenantMode mode) {
    return Tenants.of(
        Stream.of(NOISY, QUIET, DOUBLE)
            .map(user ->
                Tenant.newBuilder()
                    .setName(user.name())
                    .addUsers(user.name())
                    .setWeight(user.equals(DOUBLE) ? 2 : 1)
                    .setMode(mode)
                    .build())
            .toList());
  }

  /// Returns the part of each holder's demand that was served.
  private Map<Holder, Double> run(int seconds) {
    Map<Holder, Double> served = new HashMap<>();
    for (int milli = 0; milli < seconds * 1000; milli++) {
      recentLoad *= 0.98;
      demand.forEach((holder, share) -> {
        Work work = holder.equals(QUIET) ? quietWork : Work.RANGE;
        if (!pacer.mustWait(holder, work)) {
          pacer.charge(holder, work, (long) (share * MILLI));
          served.merge(holder, 1.0, Double::sum);
          recentLoad += 0.02 * share;
        }
      });
      if (quietWritesElsewhere && milli % 500 == 0) {
        meters.countWrite(tenants, QUIET.name());
      }
      clock.advanceNanos(MILLI);
      untilTick -= MILLI;
      if (untilTick <= 0) {
        untilTick = pacer.tick(timerResolution + (recentLoad > spare ? 5 * MILLI : 0));
      }
    }
    served.replaceAll((_, millis) -> millis / (seconds * 1000));
    return served;
  }

  private Map<Holder, Double> settled() {
    run(8);
    return run(10);
  }

  @Test
  void aFloodIsCutToTheSpareCpuWithinASecondAndTheQuietTenantNeverWaits() {
    demand.remove(NOISY);
    run(2);
    demand.put(NOISY, 1.0);
    run(1);

    assertThat(run(1).get(NOISY)).isLessThan(spare);
    assertThat(run(20).get(NOISY)).isBetween(spare / 2, spare);
    assertThat(run(20)).containsEntry(QUIET, 1.0);
  }

  @Test
  void aFloodThatDelaysNobodyNeverWaitsEvenWithACoarseTimer() {
    spare = 8;
    timerResolution = MILLI;

    assertThat(run(10)).containsEntry(NOISY, 1.0);
  }

  @Test
  void aLoneFloodNeverWaitsBesideAUserWhoIsNoTenant() {
    demand.remove(QUIET);
    demand.put(Holder.user("operator"), 0.001);

    assertThat(run(10)).containsEntry(NOISY, 1.0);
  }

  @Test
  void nobodyWaitsWithoutAnEnforcedTenant() {
    tenants = Tenants.NONE;
    assertThat(run(10)).containsEntry(NOISY, 1.0);
    tenants = tenants(TenantMode.TENANT_MODE_OBSERVE);
    assertThat(run(10)).containsEntry(NOISY, 1.0);
  }

  @Test
  void aTenantThatWritesThroughAnotherMemberIsProtected() {
    demand.remove(QUIET);
    quietWritesElsewhere = true;

    assertThat(settled().get(NOISY)).isLessThan(spare);
  }

  @Test
  void pacingOutlastsAPauseOfTheQuietTenantAndEndsWhenItLeaves() {
    settled();
    demand.remove(QUIET);
    assertThat(run(12).get(NOISY)).isLessThan(spare);
    run(4);

    assertThat(run(1)).containsEntry(NOISY, 1.0);
    assertThat(pacer.dutyCycle()).isZero();
  }

  @Test
  void pacingEndsWhenTheOtherTenantFloodsToo() {
    settled();
    demand.put(QUIET, 1.0);

    assertThat(settled()).containsEntry(NOISY, 1.0).containsEntry(QUIET, 1.0);
  }

  @Test
  void aBusyHostLeavesTheMinimumAndTheAllowanceRecovers() {
    spare = 0;
    assertThat(settled().get(NOISY)).isBetween(DutyCycle.MIN * 0.9, DutyCycle.MIN * 1.1);
    assertThat(pacer.mustWait(NOISY, Work.WRITE)).isFalse();
    spare = 8;
    run(25);
    assertThat(run(5)).containsEntry(NOISY, 1.0);
  }

  @Test
  void theQuietTenantsWorkOfAnotherKindRaisesTheAllowanceOnlyIfItIsBusy() {
    spare = 0;
    quietWork = Work.INPUT;
    demand.put(QUIET, 0.04);
    assertThat(settled().get(NOISY)).isLessThan(DutyCycle.MIN * 1.1);

    demand.put(QUIET, 0.2);
    assertThat(settled().get(NOISY)).isBetween(0.19, 0.21);
  }

  @Test
  void aPacedUserGetsAsMuchAsTheQuietTenant() {
    spare = 0;
    demand.put(QUIET, 0.2);

    assertThat(settled().get(NOISY)).isBetween(0.19, 0.21);
  }

  @Test
  void allowancesFollowWeightsAndCoverAnonymousClients() {
    spare = 0;
    demand.put(DOUBLE, 1.0);
    demand.put(Holder.ANONYMOUS, 1.0);

    Map<Holder, Double> served = settled();

    assertThat(served.get(DOUBLE)).isBetween(DutyCycle.MIN * 1.9, DutyCycle.MIN * 2.1);
    assertThat(served.get(Holder.ANONYMOUS)).isLessThan(DutyCycle.MIN * 1.1);
  }
}
