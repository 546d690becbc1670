package io.coxswain.client.proxy;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;

/// Reads `NO_PROXY` by the rules of Go's `net/http`, which kubectl and most Kubernetes programs follow.
public final class NoProxy {
  private NoProxy() {}

  /// Whether connections to `server` bypass the proxy. Loopback connections always do.
  ///
  /// @param noProxy the value of `NO_PROXY`
  /// @param server the server's address, which must have a port
  public static boolean bypassesProxy(String noProxy, HostAndPort server) {
    String host = server.getHost().toLowerCase(Locale.ROOT);
    return host.equals("localhost")
        || parseIpAddress(host).filter(InetAddress::isLoopbackAddress).isPresent()
        || Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .splitToStream(noProxy.toLowerCase(Locale.ROOT))
            .anyMatch(entry -> matches(entry, host, server.getPort()));
  }

  /// Whether one `NO_PROXY` entry matches the server. A malformed entry matches nothing. Host names
  /// are not resolved, so they never match an IP address.
  private static boolean matches(String entry, String host, int port) {
    Optional<InetAddress> address = parseIpAddress(host);
    try {
      if (entry.contains("/")) {
        return address.filter(one -> isInRange(one, entry)).isPresent();
      }
      HostAndPort exempt = HostAndPort.fromString(entry);
      boolean sameHost =
          address.isPresent()
              ? address.equals(parseIpAddress(exempt.getHost()))
              : isInDomain(host, exempt.getHost());
      return entry.equals("*") || (sameHost && exempt.getPortOrDefault(port) == port);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /// Whether `host` matches `domain`. `example.com` matches itself and its subdomains, while
  /// `.example.com` and `*.example.com` match only the subdomains.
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

  private static Optional<InetAddress> parseIpAddress(String host) {
    return Optional.of(host).filter(InetAddresses::isInetAddress).map(InetAddresses::forString);
  }
}
