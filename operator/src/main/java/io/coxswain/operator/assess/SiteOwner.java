package io.coxswain.operator.assess;

import io.coxswain.api.site.Coordination;
import io.coxswain.api.site.OwnerSettings;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Identifies the owner site, whose spec defines the settings that all sites share: users, limits,
/// timing, quota and backups.
public final class SiteOwner {
  private SiteOwner() {}

  /// The owner site's name; empty until the first site has registered. The status preserves it
  /// across a restore or a quorum recovery.
  public static Optional<String> name(ClusterView view) {
    return Sites.confirmedRecord(view)
        .filter(record -> !record.isEmpty())
        .map(record -> record.content().getOwner())
        .or(() -> view.site().map(_ -> view.status().sites()).map(SitesStatus::owner));
  }

  /// Whether this site is the owner. Also true for a cluster without sites, and for the first site
  /// before it has registered.
  public static boolean isThisSite(ClusterView view) {
    return name(view)
        .map(Sites.localSiteName(view)::equals)
        .orElseGet(() -> !view.spec().joinsSites());
  }

  /// Names the owner site, for messages in the other sites.
  public static String describe(ClusterView view) {
    return "the owner site"
        + name(view).filter(name -> !name.isEmpty()).map(" "::concat).orElse("");
  }

  /// The settings that another site has published as the owner.
  static Optional<OwnerSettings> inheritedSettings(ClusterView view) {
    return view.sites()
        .record()
        .map(SiteRecord::content)
        .filter(content -> content.hasSettings() && !isThisSite(view))
        .map(Coordination::getSettings);
  }

  /// Returns a copy of the record that all sites share, with its cluster-wide settings taken from
  /// this site's spec.
  public static SiteRecord withLocalSettings(ClusterView view, SiteRecord record) {
    return record.with(
        record.content().getSettings().toBuilder()
            .setQuotaBytes(WantedSpace.quotaBytes(view))
            .setRetentionMillis(WantedSpace.retention(view).toMillis())
            .clearFingerprints()
            .putAllFingerprints(fingerprints(view.spec()))
            .build());
  }

  /// The names of the shared settings that this site's spec sets differently from the owner's. The
  /// operator ignores this site's values.
  public static List<String> ignoredFields(ClusterView view) {
    return differingFields(view).stream().filter(fingerprints(view.spec())::containsKey).toList();
  }

  /// The fields that would change if this site became the owner.
  public static List<String> differingFields(ClusterView view) {
    Map<String, String> own = fingerprints(view.spec());
    return inheritedSettings(view).map(OwnerSettings::getFingerprintsMap).stream()
        .flatMap(owners ->
            Stream.concat(own.keySet().stream(), owners.keySet().stream())
                .filter(field -> !Objects.equals(own.get(field), owners.get(field))))
        .distinct()
        .sorted()
        .toList();
  }

  /// Fingerprints of the owner-controlled spec fields, by field name. For `spec.backup` only its
  /// presence counts, because each site has its own backup storage.
  private static Map<String, String> fingerprints(StoreClusterSpec spec) {
    Map<String, String> all = new TreeMap<>();
    Optional.ofNullable(spec.auth()).ifPresent(auth -> all.put("spec.auth", Fingerprint.of(auth)));
    Optional.ofNullable(spec.timing())
        .ifPresent(timing -> all.put("spec.timing", Fingerprint.of(timing)));
    Optional.ofNullable(spec.store())
        .ifPresent(store -> all.put("spec.store", Fingerprint.of(store)));
    Optional.ofNullable(spec.backup()).ifPresent(_ -> all.put("spec.backup", "set"));
    return all;
  }
}
