package io.coxswain.server.base.config;

import static io.coxswain.server.base.config.Flag.DISCOVERY_CACERT;
import static io.coxswain.server.base.config.Flag.DISCOVERY_CERT;
import static io.coxswain.server.base.config.Flag.DISCOVERY_ENDPOINTS;
import static io.coxswain.server.base.config.Flag.DISCOVERY_INSECURE_TRANSPORT;
import static io.coxswain.server.base.config.Flag.DISCOVERY_KEY;
import static io.coxswain.server.base.config.Flag.DISCOVERY_PASSWORD;
import static io.coxswain.server.base.config.Flag.DISCOVERY_TOKEN;
import static io.coxswain.server.base.config.Flag.DISCOVERY_USER;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The connection settings for etcd's v3 discovery service. An unset file path or user name is
/// empty.
public record DiscoverySettings(
    List<URI> endpoints,
    Duration requestTimeout,
    String caFile,
    String certFile,
    String keyFile,
    String user,
    String password,
    boolean skipTlsVerify) {

  public DiscoverySettings {
    endpoints = List.copyOf(endpoints);
  }

  /// Returns empty if discovery is not configured.
  static Optional<DiscoverySettings> read(Settings settings, Duration requestTimeout) {
    requireTogether(settings, DISCOVERY_TOKEN, DISCOVERY_ENDPOINTS);
    if (!settings.has(DISCOVERY_ENDPOINTS)) {
      return Optional.empty();
    }
    if (settings.has(Flag.INITIAL_CLUSTER)) {
      throw new ConfigRefused(
          "--initial-cluster and --discovery-endpoints cannot both be set. Remove one of them.");
    }
    requireTogether(settings, DISCOVERY_CERT, DISCOVERY_KEY);
    String user = settings.get(DISCOVERY_USER);
    int colon = settings.has(DISCOVERY_PASSWORD) ? -1 : user.indexOf(':');
    return Optional.of(
        new DiscoverySettings(
            endpoints(settings),
            requestTimeout,
            settings.get(DISCOVERY_CACERT),
            settings.get(DISCOVERY_CERT),
            settings.get(DISCOVERY_KEY),
            colon < 0 ? user : user.substring(0, colon),
            colon < 0 ? settings.get(DISCOVERY_PASSWORD) : user.substring(colon + 1),
            settings.isTrue(Flag.DISCOVERY_INSECURE_SKIP_TLS_VERIFY)));
  }

  private static void requireTogether(Settings settings, Flag one, Flag other) {
    if (settings.has(one) != settings.has(other)) {
      throw new ConfigRefused("both %s and %s must be set".formatted(one.option(), other.option()));
    }
  }

  private static List<URI> endpoints(Settings settings) {
    boolean tls =
        !settings.isTrue(DISCOVERY_INSECURE_TRANSPORT)
            || settings.isTrue(Flag.DISCOVERY_INSECURE_SKIP_TLS_VERIFY)
            || settings.has(DISCOVERY_CACERT)
            || settings.has(DISCOVERY_CERT);
    String scheme = tls ? "https://" : "http://";
    List<URI> urls =
        settings.getList(DISCOVERY_ENDPOINTS).stream()
            .map(String::strip)
            .map(text ->
                UrlList.parseOne(DISCOVERY_ENDPOINTS, text.contains("://") ? text : scheme + text))
            .toList();
    if (urls.isEmpty()
        || !urls.stream()
            .allMatch(url -> url.getScheme().matches("https?") && url.getHost() != null)) {
      throw new ConfigRefused("--discovery-endpoints needs the form [http[s]://]host:port.");
    }
    return urls;
  }

  /// Describes the settings without the password.
  @Override
  public String toString() {
    return endpoints.toString();
  }
}
