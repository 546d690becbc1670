package io.coxswain.operator.tenant;

import io.coxswain.operator.storeclient.Tenant;
import io.coxswain.operator.storeclient.TenantChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Computes the changes from the stored tenants to the desired ones. No two tenants may share a
/// prefix or a user at any step.
final class TenantComparison {
  private final List<Tenant> wanted;
  private final List<Tenant> stored;

  /// For each wanted tenant that cannot be applied, the name of the tenant that prevents it.
  private final SortedMap<String, String> conflicts = new TreeMap<>();

  TenantComparison(List<Tenant> wanted, List<Tenant> stored) {
    this.wanted = wanted;
    this.stored = stored;
  }

  TenantPlan plan() {
    findConflicts();
    List<TenantChange> changes = new ArrayList<>();
    stored.stream()
        .filter(tenant -> tenant.isManaged() && desiredVersionOf(tenant).isEmpty())
        .forEach(tenant -> changes.add(new TenantChange.Delete(tenant.name())));
    List<Tenant> outdated =
        wanted.stream().filter(tenant -> isApplicable(tenant) && !stored.contains(tenant)).toList();
    outdated.stream()
        .filter(tenant -> stored.stream().noneMatch(tenant::conflictsWith))
        .forEach(tenant -> changes.add(new TenantChange.Put(tenant)));
    if (changes.isEmpty()) {
      // No tenant can be updated, for example because two tenants swap prefixes and block each
      // other. Delete one of them; a later plan recreates it.
      stored.stream()
          .filter(tenant -> outdated.stream().anyMatch(tenant::conflictsWith))
          .findFirst()
          .ifPresent(tenant -> changes.add(new TenantChange.Delete(tenant.name())));
    }
    return new TenantPlan(
        changes, conflicts.entrySet().stream().map(TenantComparison::describe).toList());
  }

  /// Finds the conflicts, and repeats until no new one appears. A tenant in conflict keeps its
  /// stored prefixes, which can in turn block another tenant.
  private void findConflicts() {
    int before;
    do {
      before = conflicts.size();
      List<Tenant> rivals =
          Stream.concat(stored.stream().filter(this::remainsUnchanged), wanted.stream()).toList();
      for (Tenant tenant : wanted) {
        if (!alreadyOwnsPrefixes(tenant)) {
          rivals.stream()
              .filter(tenant::conflictsWith)
              .findFirst()
              .ifPresent(rival -> conflicts.putIfAbsent(tenant.name(), rival.name()));
        }
      }
    } while (conflicts.size() > before);
  }

  /// Whether the stored tenant already owns all its desired prefixes. Its limits can then be
  /// changed even if another entry requests one of those prefixes.
  private boolean alreadyOwnsPrefixes(Tenant tenant) {
    return stored.stream()
            .anyMatch(own ->
                own.name().equals(tenant.name()) && own.prefixes().containsAll(tenant.prefixes()))
        && stored.stream().noneMatch(tenant::conflictsWith);
  }

  private boolean remainsUnchanged(Tenant present) {
    return !present.isManaged()
        || desiredVersionOf(present).filter(tenant -> !isApplicable(tenant)).isPresent();
  }

  private boolean isApplicable(Tenant tenant) {
    return !conflicts.containsKey(tenant.name()) && !WantedTenants.awaitsUser(tenant);
  }

  private Optional<Tenant> desiredVersionOf(Tenant present) {
    return wanted.stream().filter(tenant -> tenant.name().equals(present.name())).findFirst();
  }

  /// Describes a conflict for the status. The message omits the key prefix, because support bundles
  /// include the status and must not contain keys.
  private static String describe(Map.Entry<String, String> conflict) {
    String entry = WantedTenants.describe(conflict.getKey());
    String rival = conflict.getValue();
    return rival.startsWith(Tenant.MANAGED)
        ? "the limits of %s are not applied because %s has limits on the same prefix: limit the bytes and keys of a shared prefix only once, in spec.store.prefixLimits"
            .formatted(entry, WantedTenants.describe(rival))
        : "the limits of %s are not applied because the tenant %s, which was set manually, has the same prefix or user: remove it (coxswain limits --remove %s), or change the spec"
            .formatted(entry, rival, rival);
  }
}
