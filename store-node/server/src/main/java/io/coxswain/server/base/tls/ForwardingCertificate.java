package io.coxswain.server.base.tls;

import java.math.BigInteger;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Principal;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/// A certificate that forwards its methods to another, so that a subclass can override a few.
abstract class ForwardingCertificate extends X509Certificate {
  private static final long serialVersionUID = 1;

  private final X509Certificate delegate;

  ForwardingCertificate(X509Certificate delegate) {
    this.delegate = delegate;
  }

  final X509Certificate delegate() {
    return delegate;
  }

  @Override
  public final void verify(PublicKey key)
      throws CertificateException,
          NoSuchAlgorithmException,
          InvalidKeyException,
          NoSuchProviderException,
          SignatureException {
    verify(key, (String) null);
  }

  @Override
  public void verify(PublicKey key, @Nullable String provider)
      throws CertificateException,
          NoSuchAlgorithmException,
          InvalidKeyException,
          NoSuchProviderException,
          SignatureException {
    delegate.verify(key, provider);
  }

  @Override
  public void checkValidity() throws CertificateExpiredException, CertificateNotYetValidException {
    delegate.checkValidity();
  }

  @Override
  public void checkValidity(Date date)
      throws CertificateExpiredException, CertificateNotYetValidException {
    delegate.checkValidity(date);
  }

  @SuppressWarnings("deprecation") // The method is abstract.
  @Override
  public Principal getIssuerDN() {
    return getIssuerX500Principal();
  }

  @SuppressWarnings("deprecation") // The method is abstract.
  @Override
  public Principal getSubjectDN() {
    return getSubjectX500Principal();
  }

  @Override
  public X500Principal getIssuerX500Principal() {
    return delegate.getIssuerX500Principal();
  }

  @Override
  public X500Principal getSubjectX500Principal() {
    return delegate.getSubjectX500Principal();
  }

  @Override
  public int getVersion() {
    return delegate.getVersion();
  }

  @Override
  public BigInteger getSerialNumber() {
    return delegate.getSerialNumber();
  }

  @Override
  public Date getNotBefore() {
    return delegate.getNotBefore();
  }

  @Override
  public Date getNotAfter() {
    return delegate.getNotAfter();
  }

  @Override
  public PublicKey getPublicKey() {
    return delegate.getPublicKey();
  }

  @Override
  public byte[] getTBSCertificate() throws CertificateEncodingException {
    return delegate.getTBSCertificate();
  }

  @Override
  public byte[] getSignature() {
    return delegate.getSignature();
  }

  @Override
  public String getSigAlgName() {
    return delegate.getSigAlgName();
  }

  @Override
  public String getSigAlgOID() {
    return delegate.getSigAlgOID();
  }

  @Override
  public byte[] getSigAlgParams() {
    return delegate.getSigAlgParams();
  }

  @Override
  public boolean[] getIssuerUniqueID() {
    return delegate.getIssuerUniqueID();
  }

  @Override
  public boolean[] getSubjectUniqueID() {
    return delegate.getSubjectUniqueID();
  }

  @Override
  public boolean @Nullable [] getKeyUsage() {
    return delegate.getKeyUsage();
  }

  @Override
  public List<String> getExtendedKeyUsage() throws CertificateParsingException {
    return delegate.getExtendedKeyUsage();
  }

  @Override
  public Collection<List<?>> getSubjectAlternativeNames() throws CertificateParsingException {
    return delegate.getSubjectAlternativeNames();
  }

  @Override
  public int getBasicConstraints() {
    return delegate.getBasicConstraints();
  }

  @Override
  public boolean hasUnsupportedCriticalExtension() {
    return delegate.hasUnsupportedCriticalExtension();
  }

  @Override
  public Set<String> getCriticalExtensionOIDs() {
    return delegate.getCriticalExtensionOIDs();
  }

  @Override
  public Set<String> getNonCriticalExtensionOIDs() {
    return delegate.getNonCriticalExtensionOIDs();
  }

  @Override
  public String toString() {
    return delegate.toString();
  }

  @Override
  public byte @Nullable [] getExtensionValue(String oid) {
    return delegate.getExtensionValue(oid);
  }
}
