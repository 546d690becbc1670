package io.coxswain.server.base.config;

import java.util.List;
import java.util.Optional;

/// The DNS SRV records that list a cluster's members.
///
/// @param suffix the value of `--discovery-srv-name`, or empty
public record SrvSettings(String domain, String suffix) {

  /// Returns empty if `--discovery-srv` is not set.
  static Optional<SrvSettings> read(Settings settings) {
    if (!settings.has(Flag.DISCOVERY_SRV)) {
      return Optional.empty();
    }
    for (Flag other : List.of(Flag.INITIAL_CLUSTER, Flag.DISCOVERY_ENDPOINTS)) {
      if (settings.has(other)) {
        throw new ConfigRefused(
            other.option() + " and --discovery-srv cannot both be set. Remove one of them.");
      }
    }
    return Optional.of(
        new SrvSettings(settings.get(Flag.DISCOVERY_SRV), settings.get(Flag.DISCOVERY_SRV_NAME)));
  }

  /// The DNS name of the records for peer URLs with this scheme.
  public String recordName(String scheme) {
    return "_etcd-server%s%s._tcp.%s"
        .formatted(
            scheme.equals("https") ? "-ssl" : "", suffix.isEmpty() ? "" : "-" + suffix, domain);
  }
}
