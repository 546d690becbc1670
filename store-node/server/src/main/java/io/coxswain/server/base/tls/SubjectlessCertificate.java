package io.coxswain.server.base.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.CertException;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.jspecify.annotations.Nullable;

/// A certificate with an empty subject. The JDK parses one only if it has a critical SAN extension,
/// which Go does not require. So the JDK parses a copy with a placeholder subject, while the
/// subject, the encoding and the signature check are those of the original.
final class SubjectlessCertificate extends ForwardingCertificate {
  private static final long serialVersionUID = 1;

  /// The subject's position among the signed fields, not counting the optional version.
  private static final int SUBJECT_INDEX = 4;

  private final byte[] encoded;
  private final byte[] signedPart;

  private SubjectlessCertificate(X509Certificate copy, byte[] encoded, byte[] signedPart) {
    super(copy);
    this.encoded = encoded;
    this.signedPart = signedPart;
  }

  /// Returns empty unless `der` is a well-formed certificate with an empty subject.
  static Optional<SubjectlessCertificate> parse(byte[] der) {
    try {
      ASN1Sequence whole = ASN1Sequence.getInstance(der);
      ASN1Encodable[] parts = whole.toArray();
      ASN1Sequence signed = ASN1Sequence.getInstance(parts[0]);
      ASN1Encodable[] fields = signed.toArray();
      int subject = SUBJECT_INDEX + (fields[0] instanceof ASN1TaggedObject ? 1 : 0);
      if (ASN1Sequence.getInstance(fields[subject]).size() > 0
          || !Arrays.equals(der, whole.getEncoded(ASN1Encoding.DER))) {
        return Optional.empty();
      }
      fields[subject] = new X500Name("O=no subject");
      parts[0] = new DERSequence(fields);
      var copy =
          (X509Certificate)
              CertificateFactory.getInstance("X.509", "SUN")
                  .generateCertificate(
                      new ByteArrayInputStream(new DERSequence(parts).getEncoded()));
      return Optional.of(new SubjectlessCertificate(copy, der.clone(), signed.getEncoded()));
    } catch (IOException | GeneralSecurityException | RuntimeException malformed) {
      // Bouncy Castle reports an unexpected structure with several unchecked exceptions.
      return Optional.empty();
    }
  }

  @Override
  public X500Principal getSubjectX500Principal() {
    return new X500Principal("");
  }

  @Override
  public byte[] getEncoded() {
    return encoded.clone();
  }

  @Override
  public byte[] getTBSCertificate() {
    return signedPart.clone();
  }

  @Override
  public void verify(PublicKey key, @Nullable String provider) throws SignatureException {
    try {
      var verifier = new JcaContentVerifierProviderBuilder().build(key);
      if (!new X509CertificateHolder(encoded).isSignatureValid(verifier)) {
        throw new SignatureException("the signature does not match");
      }
    } catch (IOException | CertException | OperatorCreationException | RuntimeException failed) {
      throw new SignatureException("the signature cannot be verified", failed);
    }
  }
}
