package io.coxswain.server.base.tls;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;

/// A CA for one test, which writes what it issues as files in PEM.
public final class TestAuthority {
  private final Path directory;
  private final X500Name name;
  private final KeyPair keys;
  private long serial = 1;

  public TestAuthority(Path directory, String name) {
    this.directory = directory;
    this.name = new X500Name("CN=" + name);
    this.keys = keys("EC");
    write(name + ".crt", certificate(this.name, keys, true, List.of()));
  }

  private static KeyPair keys(String algorithm) {
    try {
      return algorithm.equals("RSA")
          ? TestRsaKeys.next(2048)
          : KeyPairGenerator.getInstance(algorithm).generateKeyPair();
    } catch (GeneralSecurityException impossible) {
      throw new AssertionError(impossible);
    }
  }

  /// Writes `file.crt` and `file.key`, valid for this machine and under these names.
  ///
  /// @param algorithm RSA, EC or Ed25519
  /// @return the serial number
  public long issue(String file, String algorithm, String commonName, String... names) {
    KeyPair own = keys(algorithm);
    long issued = serial;
    write(file + ".crt", certificate(new X500Name("CN=" + commonName), own, false, List.of(names)));
    write(file + ".key", asGoTools(own.getPrivate()));
    return issued;
  }

  /// RSA as PKCS#1 and EC as SEC 1 with its curve, as kubeadm and cfssl write them; others as PKCS#8.
  static Object asGoTools(PrivateKey key) {
    if (!(key instanceof ECPrivateKey curve)) {
      return key;
    }
    var parameters =
        PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKeyAlgorithm().getParameters();
    int bits = curve.getParams().getOrder().bitLength();
    try {
      return new PemObject(
          "EC PRIVATE KEY",
          new org.bouncycastle.asn1.sec.ECPrivateKey(bits, curve.getS(), parameters).getEncoded());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /// Writes a list of what is revoked.
  public void revoke(String file, long... serials) {
    try {
      var list = new X509v2CRLBuilder(name, Date.from(Instant.now()));
      for (long one : serials) {
        list.addCRLEntry(BigInteger.valueOf(one), Date.from(Instant.now()), 0);
      }
      Files.write(
          directory.resolve(file),
          list.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
              .getEncoded());
    } catch (IOException | OperatorCreationException failure) {
      throw new AssertionError(failure);
    }
  }

  public String path(String file) {
    return directory.resolve(file).toString();
  }

  private X509CertificateHolder certificate(
      X500Name subject, KeyPair own, boolean authority, List<String> names) {
    Instant now = Instant.now();
    try {
      var builder =
          new JcaX509v3CertificateBuilder(
              name,
              BigInteger.valueOf(serial++),
              Date.from(now.minus(Duration.ofHours(1))),
              Date.from(now.plus(Duration.ofDays(1))),
              subject,
              own.getPublic());
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
      if (!authority) {
        builder.addExtension(
            Extension.subjectAlternativeName,
            false,
            new GeneralNames(
                Stream.concat(
                        Stream.of(
                            new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
                            new GeneralName(GeneralName.dNSName, "localhost")),
                        names.stream().map(one -> new GeneralName(GeneralName.dNSName, one)))
                    .toArray(GeneralName[]::new)));
      }
      return builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
    } catch (IOException | OperatorCreationException failure) {
      throw new AssertionError(failure);
    }
  }

  private void write(String file, Object what) {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
      pem.writeObject(what);
      pem.flush();
      Files.writeString(directory.resolve(file), text.toString());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
