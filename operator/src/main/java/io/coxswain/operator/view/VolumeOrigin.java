package io.coxswain.operator.view;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where the data on an adopted PVC comes from, as [ClusterNames#ORIGIN_ANNOTATION] records it.
///
/// @param url the address that the data's member has in another cluster; empty if the member has
///     not reported yet
/// @param lastIndex the last entry of that member's Raft log
/// @param restored whether the PVC was recreated, so that its data may be older than the cluster's
public record VolumeOrigin(String url, long lastIndex, boolean restored) {

  /// The origin of a PVC whose member has not reported yet.
  public static final VolumeOrigin UNKNOWN = new VolumeOrigin("", 0, false);

  /// Like [#UNKNOWN], for a PVC that was recreated.
  public static final VolumeOrigin RESTORED = new VolumeOrigin("", 0, true);

  private static final Pattern ANNOTATION = Pattern.compile("(\\S+) at index (\\d{1,18})");

  /// The host name of a member pod. The groups are its StoreCluster's name and namespace.
  private static final Pattern POD_URL =
      Pattern.compile("https?://([a-z0-9-]+)-\\d+\\.\\1-peers\\.([a-z0-9-]+)\\.svc[.:].*");

  /// Parses the annotation. Anyone can edit it, so any other text counts as [#UNKNOWN].
  public static VolumeOrigin parse(String annotation) {
    Matcher found = ANNOTATION.matcher(annotation);
    return found.matches()
        ? new VolumeOrigin(found.group(1), Long.parseLong(found.group(2)), false)
        : annotation.equals(RESTORED.annotation()) ? RESTORED : UNKNOWN;
  }

  /// The StoreCluster whose pod a URL names; empty for any other URL.
  public static Optional<ClusterNames> storeClusterOf(String url) {
    return Optional.of(POD_URL.matcher(url))
        .filter(Matcher::matches)
        .map(found -> new ClusterNames(found.group(2), found.group(1)));
  }

  public boolean isKnown() {
    return !url.isEmpty();
  }

  public String annotation() {
    return isKnown() ? url + " at index " + lastIndex : restored ? "restored" : "unknown";
  }

  /// Names the cluster of a known origin.
  public String describe() {
    return storeClusterOf(url)
        .map(other -> "StoreCluster %s in namespace %s".formatted(other.name(), other.namespace()))
        .orElse("a cluster with the peer URL " + url);
  }
}
