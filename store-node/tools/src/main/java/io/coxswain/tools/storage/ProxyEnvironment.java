package io.coxswain.tools.storage;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses the proxy for a URL from `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, by the rules of Go's `net/http`.
///
/// Unlike Go, an https URL falls back to `HTTP_PROXY`, because the first release read only that variable.
record ProxyEnvironment(Map<String, String> variables) {
  /// Whether any proxy is configured.
  boolean isSet() {
    return first("HTTPS_PROXY", "HTTP_PROXY").isPresent();
  }

  /// Empty: connect directly.
  ///
  /// @throws IllegalArgumentException if the variable that applies holds no usable URL
  Optional<URI> proxyFor(URI url) {
    Optional<String> variable =
        isTls(url) ? first("HTTPS_PROXY", "HTTP_PROXY") : first("HTTP_PROXY");
    HostAndPort to = hostOf(url);
    return isExempt(to.getHost().toLowerCase(Locale.ROOT), to.getPort())
        ? Optional.empty()
        : variable.map(this::parse);
  }

  static boolean isTls(URI url) {
    return "https".equalsIgnoreCase(url.getScheme());
  }

  /// The host and port of a URL. `URI.getHost()` knows no name with an underscore.
  ///
  /// @throws IllegalArgumentException if the port is invalid
  static HostAndPort hostOf(URI url) {
    String server = Objects.requireNonNullElse(url.getRawAuthority(), "");
    return HostAndPort.fromString(server.substring(server.lastIndexOf('@') + 1))
        .withDefaultPort(isTls(url) ? 443 : 80);
  }

  /// The first of these variables that has a value, in upper or else in lower case.
  private Optional<String> first(String... names) {
    return Stream.of(names)
        .flatMap(name -> Stream.of(name, name.toLowerCase(Locale.ROOT)))
        .filter(name -> !value(name).isEmpty())
        .findFirst();
  }

  private String value(String variable) {
    return variables.getOrDefault(variable, "").strip();
  }

  /// The message leaves out the value, which can hold a password.
  private URI parse(String variable) {
    String text = value(variable);
    String problem =
        variable
            + " must be an http URL, such as http://proxy.example.com:3128, with special characters"
            + " in a password percent-encoded";
    try {
      URI proxy = new URI(text.contains("://") ? text : "http://" + text);
      if ("http".equalsIgnoreCase(proxy.getScheme()) && !hostOf(proxy).getHost().isEmpty()) {
        return proxy;
      }
    } catch (URISyntaxException | IllegalArgumentException _) {
      // Reported below, without the cause, which quotes the value.
    }
    throw new IllegalArgumentException(problem);
  }

  private boolean isExempt(String host, int port) {
    return host.equals("localhost")
        || literal(host).filter(InetAddress::isLoopbackAddress).isPresent()
        || Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .splitToStream(first("NO_PROXY").map(this::value).orElse("").toLowerCase(Locale.ROOT))
            .anyMatch(entry -> matches(entry, host, port));
  }

  /// A malformed entry matches nothing. A name is not resolved to compare it with an address.
  private static boolean matches(String entry, String host, int port) {
    Optional<InetAddress> address = literal(host);
    try {
      if (entry.contains("/")) {
        return address.filter(one -> isInRange(one, entry)).isPresent();
      }
      HostAndPort exempt = HostAndPort.fromString(entry);
      boolean sameHost =
          address.isPresent()
              ? address.equals(literal(exempt.getHost()))
              : isInDomain(host, exempt.getHost());
      return entry.equals("*") || (sameHost && exempt.getPortOrDefault(port) == port);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /// `example.com` includes its subdomains. `.example.com` and `*.example.com` are only the subdomains.
  private static boolean isInDomain(String host, String domain) {
    String suffix = domain.startsWith("*.") ? domain.substring(1) : domain;
    return suffix.startsWith(".")
        ? host.endsWith(suffix)
        : !suffix.isEmpty() && (host.equals(suffix) || host.endsWith("." + suffix));
  }

  private static boolean isInRange(InetAddress address, String cidr) {
    int slash = cidr.indexOf('/');
    byte[] network = InetAddresses.forString(cidr.substring(0, slash)).getAddress();
    int prefixBits = Integer.parseInt(cidr.substring(slash + 1));
    int hostBits = Byte.SIZE * network.length - prefixBits;
    BigInteger difference = new BigInteger(1, network).xor(new BigInteger(1, address.getAddress()));
    return network.length == address.getAddress().length
        && prefixBits >= 0
        && difference.bitLength() <= hostBits;
  }

  private static Optional<InetAddress> literal(String host) {
    return Optional.of(host).filter(InetAddresses::isInetAddress).map(InetAddresses::forString);
  }
}
