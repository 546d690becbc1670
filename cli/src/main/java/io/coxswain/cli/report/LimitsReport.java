package io.coxswain.cli.report;

import io.coxswain.api.admin.ListTenantsResponse;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantLimits;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.admin.TenantStatus;
import io.coxswain.api.admin.TenantUsage;
import io.coxswain.api.text.SafeText;
import io.coxswain.cli.cluster.Reply;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The usage of each tenant against its limits, merged from all members.
///
/// @param tenants sorted by name
/// @param missing members that are not counted, and why
public record LimitsReport(List<Row> tenants, List<String> missing) {
  /// @param mode `Enforce` or `Observe`
  /// @param historyBytes the part of the used bytes that a compaction would free
  /// @param counting whether the history of new prefixes is still being counted
  public record Row(
      String name,
      List<String> users,
      List<String> prefixes,
      String mode,
      int weight,
      Usage bytes,
      Usage keys,
      Usage leases,
      Usage watchers,
      Usage keyMemory,
      long historyBytes,
      boolean counting) {}

  /// A tenant's usage of one resource.
  ///
  /// @param used the highest value among the members
  /// @param limit the tenant's limit, or 0 for none
  /// @param rejected the number of requests rejected since the members started
  /// @param wouldReject the number of requests that exceeded the limit in observe mode
  public record Usage(long used, long limit, long rejected, long wouldReject) {}

  public static LimitsReport of(List<Reply<ListTenantsResponse>> replies) {
    return new LimitsReport(
        replies.stream()
            .flatMap(reply -> reply.response().stream())
            .flatMap(response -> response.getTenantsList().stream())
            .collect(
                Collectors.groupingBy(
                    status -> status.getTenant().getName(), TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(LimitsReport::toRow)
            .toList(),
        replies.stream()
            .filter(reply -> reply.response().isEmpty())
            .map(reply -> reply.member() + ": " + reply.failure())
            .toList());
  }

  private static Row toRow(List<TenantStatus> byMember) {
    Tenant tenant = byMember.getFirst().getTenant();
    TenantLimits limits = tenant.getLimits();
    return new Row(
        tenant.getName(),
        tenant.getUsersList().asByteStringList().stream().map(SafeText::key).toList(),
        tenant.getPrefixesList().stream().map(SafeText::key).toList(),
        tenant.getMode() == TenantMode.TENANT_MODE_OBSERVE ? "Observe" : "Enforce",
        tenant.getWeight(),
        mergeUsage(byMember, TenantStatus::getBytes, limits.getBytes()),
        mergeUsage(byMember, TenantStatus::getKeys, limits.getKeys()),
        mergeUsage(byMember, TenantStatus::getLeases, limits.getLeases()),
        mergeUsage(byMember, TenantStatus::getWatchers, limits.getWatchers()),
        mergeUsage(byMember, TenantStatus::getKeyMemory, 0),
        byMember.stream().mapToLong(TenantStatus::getHistoryBytes).max().orElseThrow(),
        byMember.stream().allMatch(TenantStatus::getCounting));
  }

  private static Usage mergeUsage(
      List<TenantStatus> byMember, Function<TenantStatus, TenantUsage> resource, long limit) {
    List<TenantUsage> all = byMember.stream().map(resource).toList();
    return new Usage(
        all.stream().mapToLong(TenantUsage::getUsed).max().orElseThrow(),
        limit,
        all.stream().mapToLong(TenantUsage::getRejected).sum(),
        all.stream().mapToLong(TenantUsage::getWouldReject).sum());
  }
}
