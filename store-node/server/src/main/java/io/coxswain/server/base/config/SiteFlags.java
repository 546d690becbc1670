package io.coxswain.server.base.config;

import io.coxswain.api.site.Site;
import io.coxswain.server.base.world.Endpoint;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Reads `--site` and `--site-role`.
final class SiteFlags {
  /// A site name must be a DNS label, so that it can be part of host and pod names.
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  private SiteFlags() {}

  /// Parses the member's site. Returns the default `Site` instance if `--site` is not set.
  static Site read(Settings settings, List<URI> listenPeerUrls) {
    String name = settings.get(Flag.SITE);
    Site.Role role = parseRole(settings);
    if (name.isEmpty()) {
      if (role != Site.Role.FULL) {
        throw new ConfigRefused(
            "--site-role needs --site; set it to the name of this member's site.");
      }
      return Site.getDefaultInstance();
    }
    if (!NAME.matcher(name).matches()) {
      throw new ConfigRefused(
          "--site must be at most 63 lowercase letters, digits and inner hyphens, was \"%s\"."
              .formatted(name));
    }
    listenPeerUrls.forEach(SiteFlags::requireTls);
    return Site.newBuilder().setName(name).setRole(role).build();
  }

  private static Site.Role parseRole(Settings settings) {
    String word =
        settings.requireOneOf(Flag.SITE_ROLE, List.of("full", "preferred", "tie-breaker"));
    return Site.Role.valueOf(word.replace('-', '_').toUpperCase(Locale.ROOT));
  }

  /// Rejects a plaintext peer URL. Loopback addresses are exempt, because other sites reach them
  /// only through a local proxy, which can encrypt.
  private static void requireTls(URI url) {
    if (url.getScheme().equals("http")
        && Endpoint.of(url).map(Endpoint::host).filter(SiteFlags::isLoopback).isEmpty()) {
      throw new ConfigRefused(
          ("--site requires TLS between members, but --listen-peer-urls has %s. Use https URLs with"
                  + " --peer-cert-file, --peer-key-file and --peer-trusted-ca-file.")
              .formatted(url));
    }
  }

  private static boolean isLoopback(String host) {
    // Comparing strings is enough: a listen URL's host is always an IP address or localhost.
    return host.equals("localhost") || host.equals("::1") || host.startsWith("127.");
  }
}
