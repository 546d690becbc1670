package io.coxswain.server.base.tls;

import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/// The common name of a certificate's subject.
public final class CommonName {
  private CommonName() {}

  /// Returns the subject's common name, if any. As in Go, the last of several wins.
  public static Optional<String> of(X509Certificate certificate) {
    try {
      return new LdapName(certificate.getSubjectX500Principal().getName())
          .getRdns().stream()
              .filter(rdn -> rdn.getType().equalsIgnoreCase("CN"))
              .map(Rdn::getValue)
              .map(String::valueOf)
              .reduce((_, last) -> last);
    } catch (InvalidNameException none) {
      return Optional.empty();
    }
  }
}
