package io.coxswain.server.base.world;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;

/// The host and port of a URL. They are parsed here because `java.net.URI` does not recognize a
/// host name with an underscore, or whose last label starts with a digit. DNS, Docker and Go accept
/// both.
///
/// @param host a host name or IP address; IPv6 addresses have no brackets
/// @param port 0 to 65535; -1 if the URL has no port
public record Endpoint(String host, int port) {
  private static final int PORT_MAX = 65_535;
  private static final int PORT_DIGITS_MAX = 5;

  /// Parses a URL as etcd does, stripping surrounding whitespace and lower-casing the scheme.
  public static URI parseUrl(String text) throws URISyntaxException {
    URI url = new URI(text.strip());
    String scheme = url.getScheme();
    return scheme == null
        ? url
        : new URI(scheme.toLowerCase(Locale.ROOT) + url.toString().substring(scheme.length()));
  }

  /// Whether connections to a URL are wrapped in TLS: `https`, or `unixs`.
  public static boolean isTls(URI url) {
    return "https".equals(url.getScheme()) || "unixs".equals(url.getScheme());
  }

  /// The file of a `unix` or `unixs` URL; empty for others. As in etcd, `unix://name:1` is the file `name:1` in the working directory.
  public static Optional<String> socketFile(URI url) {
    return "unix".equals(url.getScheme()) || "unixs".equals(url.getScheme())
        ? Optional.of(url.getSchemeSpecificPart().replaceFirst("^//", ""))
        : Optional.empty();
  }

  /// Returns the endpoint of a URL, or empty if it has no host or an invalid port.
  public static Optional<Endpoint> of(URI url) {
    String authority = url.getRawAuthority();
    if (authority == null) {
      return Optional.empty();
    }
    String address = authority.substring(authority.lastIndexOf('@') + 1);
    int colon = address.lastIndexOf(':');
    boolean hasPort = colon > address.lastIndexOf(']');
    String host = hasPort ? address.substring(0, colon) : address;
    int port = hasPort ? parsePort(address.substring(colon + 1)) : -1;
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    } else if (host.contains(":")) {
      return Optional.empty();
    }
    boolean usable = !host.isEmpty() && (!hasPort || port >= 0);
    return usable ? Optional.of(new Endpoint(host, port)) : Optional.empty();
  }

  /// Returns this endpoint as the URL `http://host:port`.
  public URI toUrl() {
    return URI.create(
        "http://%s:%d".formatted(host.contains(":") ? "[%s]".formatted(host) : host, port));
  }

  private static int parsePort(String digits) {
    boolean number =
        !digits.isEmpty()
            && digits.length() <= PORT_DIGITS_MAX
            && digits.chars().allMatch(digit -> digit >= '0' && digit <= '9');
    int port = number ? Integer.parseInt(digits) : -1;
    return port <= PORT_MAX ? port : -1;
  }
}
