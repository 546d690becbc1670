package io.coxswain.certificates;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Matches hosts against a certificate's subject alternative names (RFC 6125, 6.4). As in Go, the
/// common name is ignored.
public final class HostNames {
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private HostNames() {}

  /// The DNS names and IP addresses, for messages.
  public static List<String> listAll(X509Certificate certificate) {
    return alternativeNames(certificate, Set.of(DNS_NAME, IP_ADDRESS));
  }

  /// Whether the certificate lists `name`, or a wildcard for its first label. If `name` is a
  /// wildcard, only the same wildcard matches.
  public static boolean coversDnsName(X509Certificate certificate, String name) {
    String wildcard = name.contains(".") ? "*" + name.substring(name.indexOf('.')) : name;
    return alternativeNames(certificate, Set.of(DNS_NAME)).stream()
        .anyMatch(own -> own.equalsIgnoreCase(name) || own.equalsIgnoreCase(wildcard));
  }

  /// Whether the certificate is valid for a host. An IP address must be among the certificate's IP
  /// addresses, and a DNS name must match as in [#coversDnsName].
  public static boolean coversHost(X509Certificate certificate, String host) {
    Optional<InetAddress> address = parseIpAddress(host);
    return address.isEmpty()
        ? coversDnsName(certificate, host)
        : alternativeNames(certificate, Set.of(IP_ADDRESS)).stream()
            .anyMatch(own -> parseIpAddress(own).equals(address));
  }

  private static Optional<InetAddress> parseIpAddress(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException aName) {
      return Optional.empty();
    }
  }

  private static List<String> alternativeNames(X509Certificate certificate, Set<Object> types) {
    try {
      return Optional.ofNullable(certificate.getSubjectAlternativeNames())
          .orElse(List.of())
          .stream()
          .filter(entry -> types.contains(entry.get(0)))
          .map(entry -> (String) entry.get(1))
          .toList();
    } catch (CertificateParsingException unreadable) {
      return List.of();
    }
  }
}
