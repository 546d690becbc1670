package io.coxswain.server.base.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Restricts access from web browsers: `--cors` for cross-origin requests, and `--host-whitelist`
/// against DNS rebinding. A list that is empty or contains `*` allows everything.
public record BrowserAccess(List<String> origins, List<String> hosts) {
  /// Allows every origin and host, which is etcd's default.
  public static final BrowserAccess ANY = new BrowserAccess(List.of("*"), List.of("*"));

  private static final Pattern PORT_AND_BRACKETS = Pattern.compile(":[0-9]*$|[\\[\\]]");

  public BrowserAccess {
    origins = origins.stream().map(String::strip).toList();
    hosts = hosts.stream().map(String::strip).toList();
  }

  /// The value of `Access-Control-Allow-Origin` for a request with this `Origin`, or empty if the
  /// origin is not allowed.
  public Optional<String> allowedOrigin(Optional<String> origin) {
    return allowsAll(origins) ? Optional.of("*") : origin.filter(origins::contains);
  }

  /// @param authority the `Host` of a request, with or without a port
  public boolean allowsHost(String authority) {
    return allowsAll(hosts) || hosts.contains(PORT_AND_BRACKETS.matcher(authority).replaceAll(""));
  }

  private static boolean allowsAll(List<String> list) {
    return list.isEmpty() || list.contains("*");
  }
}
