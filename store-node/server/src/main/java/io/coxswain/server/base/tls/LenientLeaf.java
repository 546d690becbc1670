package io.coxswain.server.base.tls;

import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A view of a leaf certificate for the JDK's checks. It hides three properties that Go
/// ignores and the JDK enforces: the key usage, the Netscape certificate type and an empty subject.
final class LenientLeaf extends ForwardingCertificate {
  private static final long serialVersionUID = 1;
  private static final String NETSCAPE_CERT_TYPE = "2.16.840.1.113730.1.1";

  LenientLeaf(X509Certificate leaf) {
    super(leaf);
  }

  /// Returns a copy of `chain` whose first certificate is wrapped in a [LenientLeaf].
  static X509Certificate[] replaceIn(X509Certificate[] chain) {
    // Not a clone, because the array may have a narrower element type.
    X509Certificate[] copy = new X509Certificate[chain.length];
    System.arraycopy(chain, 0, copy, 0, chain.length);
    copy[0] = new LenientLeaf(chain[0]);
    return copy;
  }

  @Override
  public boolean @Nullable [] getKeyUsage() {
    return null;
  }

  @Override
  public byte @Nullable [] getExtensionValue(String oid) {
    return oid.equals(NETSCAPE_CERT_TYPE) ? null : super.getExtensionValue(oid);
  }

  /// The JDK's validator parses these bytes again to read the extensions.
  @Override
  public byte[] getEncoded() throws CertificateEncodingException {
    byte[] original = delegate().getEncoded();
    Optional<SubjectlessCertificate> subjectless =
        getSubjectX500Principal().getName().isEmpty()
            ? SubjectlessCertificate.parse(original)
            : Optional.empty();
    return subjectless.isPresent() ? subjectless.get().delegate().getEncoded() : original;
  }
}
