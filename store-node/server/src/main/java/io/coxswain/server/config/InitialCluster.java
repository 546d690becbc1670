package io.coxswain.server.config;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The members of `--initial-cluster`: peer URLs by name, in the order given. A member that has data needs no such list, and starts with
/// one that makes no sense.
///
/// @param mistake why the text could not be read; empty if it could
public record InitialCluster(Map<String, List<URI>> peerUrlsByName, String mistake) {

  public InitialCluster {
    Map<String, List<URI>> copy = new LinkedHashMap<>();
    peerUrlsByName.forEach((name, urls) -> copy.put(name, List.copyOf(urls)));
    peerUrlsByName = Collections.unmodifiableMap(copy);
  }

  /// A member that stands alone.
  static InitialCluster alone(String name, List<URI> peerUrls) {
    return new InitialCluster(Map.of(name, peerUrls), "");
  }

  /// Reads `a=http://x:2380,b=http://y:2380,b=http://z:2380`: a name may stand several times, and commas too many
  /// mean nothing.
  public static InitialCluster read(String text) {
    try {
      return new InitialCluster(parse(text), "");
    } catch (ConfigRefused unreadable) {
      return new InitialCluster(Map.of(), String.valueOf(unreadable.getMessage()));
    }
  }

  private static Map<String, List<URI>> parse(String text) {
    Map<String, List<URI>> members = new LinkedHashMap<>();
    Set<URI> seen = new HashSet<>();
    for (String part : text.split(",", -1)) {
      if (part.isBlank()) {
        continue;
      }
      int equals = part.indexOf('=');
      if (equals < 1) {
        throw new ConfigRefused(
            "--initial-cluster has \"%s\", which is not name=url.".formatted(part));
      }
      URI url = UrlList.one(Flag.INITIAL_CLUSTER, part.substring(equals + 1));
      if (!seen.add(url)) {
        throw new ConfigRefused("--initial-cluster names %s twice.".formatted(url));
      }
      members.computeIfAbsent(part.substring(0, equals).strip(), _ -> new ArrayList<>()).add(url);
    }
    return members;
  }

  /// This very member's peer URLs; asked for only when the list is about to be used.
  ///
  /// @throws ConfigRefused if the list has no such name, or could not be read
  public List<URI> requireMember(String name) {
    requireReadable();
    List<URI> listed = peerUrlsByName.get(name);
    if (listed == null) {
      throw new ConfigRefused(
          "couldn't find local name \"%s\" in the initial cluster configuration".formatted(name));
    }
    return listed;
  }

  /// @throws ConfigRefused with the mistake, if there is one
  public void requireReadable() {
    if (!mistake.isEmpty()) {
      throw new ConfigRefused(mistake);
    }
  }
}
