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

/// The contents of a certificate to be issued.
///
/// @param subject the subject in RFC 2253 form, such as `O=acme,CN=app`
/// @param hosts the DNS names and IP addresses that it is valid for
/// @param usages the extended key usages; if empty, the extension is omitted and any usage is
///     allowed
public record CertificateTemplate(
    String subject, List<String> hosts, Set<Usage> usages, Instant from, Instant until) {
  /// An extended key usage: TLS server or TLS client authentication.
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

    /// Whether the certificate lists this usage, or has no extended key usage (RFC 5280, 4.2.1.12).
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

    /// The name that Kubernetes and cert-manager use, such as `server auth`.
    public String label() {
      return name().toLowerCase(Locale.ROOT) + " auth";
    }
  }

  public CertificateTemplate {
    hosts = List.copyOf(hosts);
    usages = Set.copyOf(usages);
  }

  /// Whether a host is an IP address rather than a DNS name.
  public static boolean isIpAddress(String host) {
    return host.contains(":") || host.matches("[\\d.]+");
  }

  /// Whether a certificate has the same subject and the same hosts.
  public boolean matches(X509Certificate certificate) {
    Set<String> wanted =
        hosts.stream()
            .map(host -> isIpAddress(host) ? InetAddress.ofLiteral(host).getHostAddress() : host)
            .collect(Collectors.toSet());
    return certificate.getSubjectX500Principal().equals(new X500Principal(subject))
        && hostsOf(certificate).equals(wanted);
  }

  /// The subject alternative names, or an empty set if they cannot be parsed.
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
