package io.coxswain.server.base.tls;

import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Optional;

/// The key types that work in a TLS handshake. They are those of Go, and so of etcd.
enum KeyType {
  RSA,
  P256,
  P384,
  P521,
  ED25519;

  static final String ALL = "RSA of at least 1024 bits, ECDSA on P-256, P-384 or P-521, or Ed25519";

  private static final int RSA_BITS_MIN = 1024;

  /// Returns the type of the certificate's key, or empty if that type is not supported.
  static Optional<KeyType> of(X509Certificate certificate) {
    return switch (certificate.getPublicKey()) {
      case RSAPublicKey rsa
          when rsa.getAlgorithm().equals("RSA") && rsa.getModulus().bitLength() >= RSA_BITS_MIN ->
          Optional.of(RSA);
      case EdECPublicKey ed when ed.getParams().getName().equals("Ed25519") -> Optional.of(ED25519);
      case ECPublicKey ec -> ofCurve(ec);
      default -> Optional.empty();
    };
  }

  private static Optional<KeyType> ofCurve(ECPublicKey key) {
    return switch (key.getParams().getCurve().getField().getFieldSize()) {
      case 256 -> Optional.of(P256);
      case 384 -> Optional.of(P384);
      case 521 -> Optional.of(P521);
      default -> Optional.empty();
    };
  }

  /// Whether the key requires the JDK's TLS. Netty's BoringSSL does not offer P-521 or Ed25519 in a
  /// handshake, and has no setting to enable them.
  static boolean needsJdkProvider(X509Certificate certificate) {
    return of(certificate).filter(type -> type == P521 || type == ED25519).isPresent();
  }

  /// Whether a key of this type can serve a cipher suite of TLS 1.2.
  boolean supportsSuite(String suite) {
    return suite.startsWith(this == RSA ? "TLS_ECDHE_RSA_" : "TLS_ECDHE_ECDSA_");
  }
}
