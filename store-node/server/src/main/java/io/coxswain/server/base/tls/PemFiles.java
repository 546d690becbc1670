package io.coxswain.server.base.tls;

import io.coxswain.certificates.Pem;
import io.coxswain.server.base.world.HostFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;

/// Reads certificates, keys and revocation lists in the file formats that Go programs use.
public record PemFiles(HostFiles files) {
  /// All certificates of a file, in their order.
  public List<X509Certificate> readCertificates(String path) throws IOException {
    return read(path).certificates();
  }

  /// The first key of a file.
  public PrivateKey readPrivateKey(String path) throws IOException {
    return read(path).privateKey();
  }

  /// The first public key of a file, alone or in a certificate.
  public PublicKey readPublicKey(String path) throws IOException {
    return read(path).publicKey();
  }

  /// Derives the public key from the private key in a file.
  public PublicKey derivePublicKey(String path) throws IOException {
    return read(path).derivePublicKey();
  }

  private Pem read(String path) throws IOException {
    return Pem.of(path, files.read(path));
  }

  /// A revocation list, DER or PEM.
  X509CRL readCrl(String path) throws IOException {
    try {
      return (X509CRL)
          CertificateFactory.getInstance("X.509")
              .generateCRL(new ByteArrayInputStream(files.read(path)));
    } catch (CRLException | CertificateException malformed) {
      throw new IOException(path + " contains no certificate revocation list", malformed);
    }
  }
}
