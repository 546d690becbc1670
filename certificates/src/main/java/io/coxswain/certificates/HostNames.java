package io.coxswain.certificates;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// The DNS names that a certificate is valid for (RFC 6125, 6.4). As in Go, the common name is none of them.
public final class HostNames {
  private static final int DNS_NAME = 2;

  private HostNames() {}

  /// Whether one of them is `name`, or a wildcard for its first label. A wildcard is covered only by itself.
  public static boolean covers(X509Certificate certificate, String name) {
    String wildcard = name.contains(".") ? "*" + name.substring(name.indexOf('.')) : name;
    try {
      return Optional.ofNullable(certificate.getSubjectAlternativeNames())
          .orElse(List.of())
          .stream()
          .filter(entry -> entry.get(0).equals(DNS_NAME))
          .map(entry -> (String) entry.get(1))
          .anyMatch(own -> own.equalsIgnoreCase(name) || own.equalsIgnoreCase(wildcard));
    } catch (CertificateParsingException unreadable) {
      return false;
    }
  }
}
