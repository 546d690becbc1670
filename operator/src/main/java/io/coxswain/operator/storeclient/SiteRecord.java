package io.coxswain.operator.storeclient;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.api.site.Coordination;
import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.api.site.OwnerSettings;
import io.coxswain.api.site.RegisteredSite;
import io.coxswain.api.site.Turn;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The record that the operators of all sites share through the store. A modified copy keeps the
/// version that was read, and the store rejects the write if that version is outdated. The content
/// stays a protobuf message, so that fields written by a newer operator are preserved.
public record SiteRecord(long version, Coordination content) {
  /// The feature level that members need to store the record.
  public static final int FEATURE_LEVEL = 2;

  /// Parses the stored record. Content that is unreadable or belongs to another cluster is treated
  /// as empty, which makes the sites register again.
  public static SiteRecord of(CoordinationRecord stored, MemberId clusterId) {
    Coordination empty = Coordination.newBuilder().setClusterId(clusterId.value()).build();
    try {
      Coordination content = Coordination.parseFrom(stored.getContent());
      return new SiteRecord(
          stored.getVersion(), content.getClusterId() == clusterId.value() ? content : empty);
    } catch (InvalidProtocolBufferException unreadable) {
      return new SiteRecord(stored.getVersion(), empty);
    }
  }

  /// Whether no site has registered.
  public boolean isEmpty() {
    return content.getSitesCount() == 0;
  }

  public Optional<RegisteredSite> site(String name) {
    return content.getSitesList().stream().filter(site -> site.getName().equals(name)).findFirst();
  }

  /// The other sites, except those marked `given_up`, which must not add members again.
  public Stream<RegisteredSite> sitesOtherThan(String name) {
    return content.getSitesList().stream()
        .filter(site -> !site.getName().equals(name) && !site.getGivenUp());
  }

  /// Adds a site, or replaces the one of that name.
  public SiteRecord with(RegisteredSite site) {
    SortedMap<String, RegisteredSite> sites = new TreeMap<>();
    content.getSitesList().forEach(other -> sites.put(other.getName(), other));
    sites.put(site.getName(), site);
    return new SiteRecord(
        version, content.toBuilder().clearSites().addAllSites(sites.values()).build());
  }

  public SiteRecord with(Turn turn) {
    return new SiteRecord(version, content.toBuilder().setTurn(turn).build());
  }

  public SiteRecord with(OwnerSettings settings) {
    return new SiteRecord(version, content.toBuilder().setSettings(settings).build());
  }

  public SiteRecord withOwner(String site) {
    return new SiteRecord(version, content.toBuilder().setOwner(site).build());
  }

  /// Releases the turn, the cross-site lock on disruptive operations, if this site holds it.
  public SiteRecord withoutTurnOf(String site) {
    Turn turn = content.getTurn();
    return turn.getSite().equals(site)
        ? with(turn.toBuilder().setState(Turn.State.ENDED).build())
        : this;
  }
}
