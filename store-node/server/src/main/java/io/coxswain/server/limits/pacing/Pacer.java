package io.coxswain.server.limits.pacing;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.tenant.TenantMeters;
import io.coxswain.server.limits.tenant.Tenants;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Limits the CPU time of heavy users to the [DutyCycle] while a quiet tenant is active. A tenant
/// is quiet if it is not a heavy user itself. Thread-safe.
///
/// The users of an enforced tenant share an account. Every other user has its own, and all
/// anonymous clients share one. Pacing starts only to protect a tenant, so a light client outside
/// any tenant, such as the operator, never causes it.
public final class Pacer implements Pacing {
  private static final long SAMPLE_NANOS = 5_000_000;
  private static final long ROUND_NANOS = 100_000_000;
  private static final long DISABLED_NANOS = 1_000_000_000;

  /// An account is heavy if it uses more than this fraction of one CPU, and its load per weight is
  /// over [#HEAVY_RATIO] times that of the lightest quiet tenant.
  private static final double HEAVY_LOAD = 0.06;

  private static final double HEAVY_RATIO = 3;

  /// The estimated cost of replicating and applying a write.
  private static final long APPLY_NANOS = 100_000;

  private final Clock clock;
  private final Supplier<Tenants> currentTenants;
  private final TenantMeters meters;

  // These flags let callers skip the lock while pacing is off.
  private volatile boolean enabled;
  private volatile boolean shared;
  private volatile boolean pacing;

  /// The accounts, keyed by tenant name, or by [Holder] for clients outside an enforced tenant.
  private final Map<Object, Account> accounts = new HashMap<>();

  private final DutyCycle duty = new DutyCycle();
  private Tenants tenants = Tenants.NONE;
  private long tickNanos;
  private long roundStartNanos;

  /// @param meters counts applied writes, which show that a tenant is active even if it is
  ///     connected to another member
  public Pacer(Clock clock, Supplier<Tenants> tenants, TenantMeters meters) {
    this.clock = clock;
    this.currentTenants = tenants;
    this.meters = meters;
    this.tickNanos = clock.nanoTime();
    this.roundStartNanos = tickNanos;
  }

  @Override
  public boolean hasCompetingUsers() {
    return shared;
  }

  @Override
  public boolean isPacing() {
    return pacing;
  }

  @Override
  public boolean mustWait(Holder holder, Work work) {
    return pacing && isOutOfTokens(holder, work);
  }

  @Override
  public void charge(Holder holder, Work work, long nanos) {
    if (enabled && (holder.isUser() || holder.equals(Holder.ANONYMOUS))) {
      synchronized (this) {
        accountOf(holder).charge(work, nanos);
      }
    }
  }

  @Override
  public void runAndCharge(Holder holder, Work work, Runnable task) {
    // Measure CPU time only while users compete for this member, because reading it is a system
    // call.
    boolean timed = shared;
    long start = timed ? clock.threadCpuNanos() : 0;
    task.run();
    charge(holder, work, timed ? clock.threadCpuNanos() - start : 0);
  }

  /// The duty cycle, or 0 if nobody is paced.
  public synchronized double dutyCycle() {
    return pacing ? duty.cpuShare() : 0;
  }

  /// Refills the accounts' token buckets and, at the end of a round, adjusts their CPU allowances.
  ///
  /// @param delayNanos how late the timer made this call
  /// @return the nanoseconds until the next call
  public synchronized long tick(long delayNanos) {
    long now = clock.nanoTime();
    duty.recordDelay(delayNanos);
    accounts.values().forEach(account -> account.refillTokens(now - tickNanos));
    tickNanos = now;
    if (now - roundStartNanos >= ROUND_NANOS) {
      endRound(now - roundStartNanos);
      roundStartNanos = now;
    }
    if (pacing) {
      return SAMPLE_NANOS;
    }
    return enabled ? ROUND_NANOS : DISABLED_NANOS;
  }

  private void endRound(long elapsedNanos) {
    Tenants current = currentTenants.get();
    if (!current.equals(tenants)) {
      tenants = current;
      enabled =
          current.all().stream().anyMatch(each -> isEnforced(each) && each.getUsersCount() > 0);
      accounts.clear();
    }
    meters.drainWriteCounts(
        (user, writes) -> accountOf(Holder.user(user)).addLoad(writes * APPLY_NANOS));
    accounts.values().forEach(account -> account.endRound(elapsedNanos));
    accounts.values().removeIf(Account::isIdle);
    markHeavyAccounts();
    setAllowances();
  }

  private void markHeavyAccounts() {
    double lightest = Double.POSITIVE_INFINITY;
    for (Account account : accounts.values()) {
      // Skip heavy tenants, whose load may be low only because they are throttled.
      if (account.isTenant() && !account.isHeavy()) {
        lightest = Math.min(lightest, account.loadPerWeight());
      }
    }
    shared = accounts.size() > 1 && accounts.values().stream().anyMatch(Account::isTenant);
    for (Account account : accounts.values()) {
      if (account.cpuLoad() > HEAVY_LOAD && account.loadPerWeight() > HEAVY_RATIO * lightest) {
        account.markHeavy();
      }
    }
  }

  private void setAllowances() {
    List<Account> heavy = accounts.values().stream().filter(Account::isHeavy).toList();
    List<Account> quiet =
        accounts.values().stream().filter(each -> each.isTenant() && !each.isHeavy()).toList();
    pacing = !heavy.isEmpty() && !quiet.isEmpty();
    accounts.values().stream()
        .filter(each -> !pacing || !each.isHeavy())
        .forEach(Account::stopPacing);
    if (!pacing) {
      duty.reset();
      return;
    }
    int leastWeight =
        Stream.concat(heavy.stream(), quiet.stream()).mapToInt(Account::weight).min().orElseThrow();
    duty.adaptToDelay(maxOf(heavy, each -> each.largestCpuShare() / each.weight()) * leastWeight);
    Map<Work, Double> perWeight = new EnumMap<>(Work.class);
    for (Work work : Work.values()) {
      double ofQuiet = maxOf(quiet, each -> minAllowancePerWeight(each, work));
      perWeight.put(work, Math.max(duty.cpuShare() / leastWeight, ofQuiet));
    }
    heavy.forEach(account -> account.setAllowances(perWeight));
  }

  /// Returns the lowest CPU allowance for a throttled user, per unit of weight. It equals what the
  /// unthrottled tenant `quiet` uses for this kind of work. If that tenant's load is above
  /// [#HEAVY_LOAD] too, it equals the tenant's load for all kinds of work.
  private static double minAllowancePerWeight(Account quiet, Work work) {
    return quiet.cpuLoad() > HEAVY_LOAD ? quiet.loadPerWeight() : quiet.cpuSharePerWeight(work);
  }

  private static double maxOf(List<Account> candidates, ToDoubleFunction<Account> metric) {
    return candidates.stream().mapToDouble(metric).max().orElseThrow();
  }

  private synchronized boolean isOutOfTokens(Holder holder, Work work) {
    Tenant tenant = tenantOf(holder);
    Account account = accounts.get(tenant == null ? holder : tenant.getName());
    return account != null && account.mustWait(work);
  }

  private Account accountOf(Holder holder) {
    Tenant tenant = tenantOf(holder);
    return tenant == null
        ? accounts.computeIfAbsent(holder, _ -> new Account(1, false))
        : accounts.computeIfAbsent(tenant.getName(), _ -> new Account(tenant.getWeight(), true));
  }

  private @Nullable Tenant tenantOf(Holder holder) {
    return holder.isUser()
        ? tenants.findByUser(holder.name()).filter(Pacer::isEnforced).orElse(null)
        : null;
  }

  private static boolean isEnforced(Tenant tenant) {
    return tenant.getMode() == TenantMode.TENANT_MODE_ENFORCE;
  }
}
