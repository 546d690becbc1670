package io.coxswain.certificates;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/// What a certificate is to say.
///
/// @param subject as in RFC 2253, such as `O=acme,CN=app`
/// @param hosts DNS names and addresses it is valid for
/// @param usages what for; empty: it doesn't say, and serves for anything
public record CertificateTemplate(
    String subject, List<String> hosts, Set<Usage> usages, Instant from, Instant until) {
  /// Which end of a connection it may be shown at.
  public enum Usage {
    SERVER(KeyPurposeId.id_kp_serverAuth),
    CLIENT(KeyPurposeId.id_kp_clientAuth);

    private final String oid;

    Usage(KeyPurposeId purpose) {
      this.oid = purpose.getId();
    }

    KeyPurposeId purpose() {
      return KeyPurposeId.getInstance(new ASN1ObjectIdentifier(oid));
    }

    /// Whether a certificate may be used so: it says so, or has no extended key usage (RFC 5280, 4.2.1.12).
    public boolean isAllowedBy(X509Certificate certificate) {
      try {
        List<String> allowed = certificate.getExtendedKeyUsage();
        return allowed == null
            || allowed.contains(oid)
            || allowed.contains(KeyPurposeId.anyExtendedKeyUsage.getId());
      } catch (CertificateParsingException unreadable) {
        return false;
      }
    }

    /// As Kubernetes and cert-manager write it, such as `server auth`.
    public String label() {
      return name().toLowerCase(Locale.ROOT) + " auth";
    }
  }

  public CertificateTemplate {
    hosts = List.copyOf(hosts);
    usages = Set.copyOf(usages);
  }

  /// Whether a host is an IP address, and not a name.
  public static boolean isAddress(String host) {
    return host.contains(":") || host.matches("[\\d.]+");
  }

  /// Whether a certificate has the same subject and the same hosts.
  public boolean describes(X509Certificate certificate) {
    Set<String> wanted =
        hosts.stream()
            .map(host -> isAddress(host) ? InetAddress.ofLiteral(host).getHostAddress() : host)
            .collect(Collectors.toSet());
    return certificate.getSubjectX500Principal().equals(new X500Principal(subject))
        && hostsOf(certificate).equals(wanted);
  }

  /// Empty if they can't be read.
  private static Set<String> hostsOf(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return Optional.ofNullable(names).orElse(List.of()).stream()
          .map(entry -> String.valueOf(entry.get(1)))
          .collect(Collectors.toSet());
    } catch (CertificateParsingException unreadable) {
      return Set.of();
    }
  }
}
