package io.coxswain.server.base.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The value of `--quorum-survivors`: for each cluster that has permanently lost its quorum, the
/// member to recover it from. All members get the same value, and each uses the cluster ID in its
/// data to find the entry that applies.
///
/// @param nameByCluster the surviving member's name, by the ID of the lost cluster
public record QuorumSurvivors(Map<Long, String> nameByCluster) {
  private static final int HEX = 16;

  public QuorumSurvivors {
    nameByCluster = Map.copyOf(nameByCluster);
  }

  /// Parses comma-separated pairs such as `f2cb1557076fcb4d=config-0`. The last pair for a cluster
  /// wins.
  ///
  /// @throws ConfigRefused if the text is malformed
  static QuorumSurvivors read(String text) {
    Map<Long, String> names = new LinkedHashMap<>();
    for (String part : text.split(",", -1)) {
      if (part.isBlank()) {
        continue;
      }
      int equals = part.indexOf('=');
      String name = part.substring(equals + 1).strip();
      try {
        names.put(
            Long.parseUnsignedLong(part.substring(0, Math.max(equals, 0)).strip(), HEX), name);
      } catch (NumberFormatException _) {
        name = "";
      }
      if (name.isEmpty()) {
        throw new ConfigRefused(
            "%s has \"%s\", which is not id=name: a cluster ID in hex and the name of the surviving member."
                .formatted(Flag.QUORUM_SURVIVORS.option(), part));
      }
    }
    return new QuorumSurvivors(names);
  }

  /// The member to recover this cluster from, or empty if the cluster is not listed.
  public Optional<String> survivorOf(long clusterId) {
    return Optional.ofNullable(nameByCluster.get(clusterId));
  }
}
