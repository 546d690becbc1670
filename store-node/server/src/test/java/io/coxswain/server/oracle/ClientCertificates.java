package io.coxswain.server.oracle;

import static org.bouncycastle.asn1.x509.KeyPurposeId.anyExtendedKeyUsage;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import io.coxswain.server.base.tls.TestCertificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;

/// Certificates that clients and peers bring, good and bad, and the CA bundle that goes with them.
final class ClientCertificates {
  static final String ODD = "odd: ";

  private String prefix = "";
  private UnaryOperator<TestCertificate.Builder> oddity = leaf -> leaf;
  private final List<TestCertificate> trusted = new ArrayList<>();

  final TestCertificate root = trust(authority("root").selfSigned());
  final Map<String, TestCertificate> cases = new LinkedHashMap<>();

  ClientCertificates() {
    addCases();
    add("no subject", leaf("none").withoutSubject());
  }

  /// Repeats the cases with leaves that have no subject and a Netscape type for e-mail. Tolerating
  /// those must not turn off any other check.
  ClientCertificates withOddLeaves() {
    prefix = ODD;
    oddity =
        leaf ->
            leaf.withoutSubject()
                .with(
                    MiscObjectIdentifiers.netscapeCertType,
                    new NetscapeCertType(NetscapeCertType.smime));
    addCases();
    return this;
  }

  static TestCertificate.Builder withoutSignatureUsage() {
    return TestCertificate.leaf("encipher")
        .critical(Extension.keyUsage, new KeyUsage(KeyUsage.keyEncipherment));
  }

  private TestCertificate.Builder leaf(String name) {
    return oddity.apply(TestCertificate.leaf(name));
  }

  private TestCertificate.Builder authority(String name) {
    return TestCertificate.authority(prefix + name);
  }

  private void put(String name, TestCertificate certificate) {
    cases.put(prefix + name, certificate);
  }

  private void addCases() {
    keys();
    usages();
    validity();
    chains();
    constraints();
  }

  String bundle() {
    return trusted.stream().map(TestCertificate::chainPem).collect(Collectors.joining());
  }

  private TestCertificate trust(TestCertificate certificate) {
    trusted.add(certificate.withChain(certificate.certificate()));
    return certificate;
  }

  private void add(String name, TestCertificate.Builder certificate) {
    put(name, certificate.signedBy(root));
  }

  private void addUnder(String name, TestCertificate issuer) {
    put(name, leaf(name).signedBy(issuer));
  }

  private void keys() {
    for (String type : List.of("secp256r1", "secp384r1", "RSA1024", "RSA2048", "RSA4096")) {
      add(type, leaf("key").key(type));
    }
    addUnder("an RSA CA", trust(authority("rsa").key("RSA2048").selfSigned()));
    addUnder("an Ed25519 intermediate", authority("ed").key("Ed25519").signedBy(root));
    add("signed with SHA-512", leaf("sha512").digest("SHA512"));
    add("signed with SHA-1", leaf("sha1").digest("SHA1"));
  }

  private void usages() {
    add("clientAuth", leaf("c").usage(id_kp_clientAuth));
    add("serverAuth only", leaf("s").usage(id_kp_serverAuth));
    add("both usages", leaf("b").usage(id_kp_serverAuth, id_kp_clientAuth));
    add("any usage", leaf("a").usage(anyExtendedKeyUsage));
    add("no SAN", leaf("n").without(Extension.subjectAlternativeName));
    add(
        "the key usage of cfssl and kubeadm",
        leaf("k")
            .critical(
                Extension.keyUsage,
                new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment)));
    add("server-gated cryptography only", leaf("g").usage(KeyPurposeId.id_kp_msSGC));
    add(
        "nsCertType server",
        leaf("ns")
            .with(
                MiscObjectIdentifiers.netscapeCertType,
                new NetscapeCertType(NetscapeCertType.sslServer)));
    add(
        "an unknown critical extension",
        leaf("u").critical(new ASN1ObjectIdentifier("1.2.3.4"), DERNull.INSTANCE));
    add("a CA as the client", authority("ca as client"));
  }

  private void validity() {
    add("expired", leaf("old").valid(-2, -1));
    add("not valid yet", leaf("new").valid(1, 2));
    addUnder("an expired root", trust(authority("old root").valid(-2, -1).selfSigned()));
    addUnder("a future root", trust(authority("new root").valid(1, 2).selfSigned()));
    addUnder("an expired intermediate", authority("old sub").valid(-2, -1).signedBy(root));
    put("expired and in the bundle", trust(leaf("pinned old").valid(-2, -1).selfSigned()));
  }

  private void chains() {
    TestCertificate upper = authority("upper").signedBy(root);
    TestCertificate lower = authority("lower").signedBy(upper);
    TestCertificate deep = leaf("deep").signedBy(lower);
    put("two intermediates", deep);
    put(
        "intermediates out of order",
        deep.withChain(deep.certificate(), upper.certificate(), lower.certificate()));
    put("a missing intermediate", deep.withChain(deep.certificate(), lower.certificate()));
    TestCertificate plain = leaf("plain").signedBy(root);
    put("the root in the chain", plain.withChain(plain.certificate(), root.certificate()));
    TestCertificate foreign = authority("foreign").selfSigned();
    addUnder("an unknown CA", foreign);
    addUnder("another CA of the root's name", TestCertificate.authority("root").selfSigned());
    addUnder("only the intermediate in the bundle", trust(authority("listed").signedBy(foreign)));
    addUnder("signed by a leaf", TestCertificate.leaf("signer").signedBy(root));
    addUnder(
        "signed by a leaf in the bundle",
        trust(TestCertificate.leaf(prefix + "no ca").selfSigned()));
    put("self-signed", leaf("self").selfSigned());
    put(
        "self-signed and in the bundle",
        trust(TestCertificate.leaf(prefix + "pinned").selfSigned()));
  }

  private void constraints() {
    NameConstraints onlyExample =
        new NameConstraints(
            new GeneralSubtree[] {
              new GeneralSubtree(new GeneralName(GeneralName.dNSName, "example.com"))
            },
            null);
    GeneralName permitted = new GeneralName(GeneralName.dNSName, "a.example.com");
    GeneralName other = new GeneralName(GeneralName.dNSName, "example.org");
    for (String place : List.of("root", "intermediate", "trusted intermediate")) {
      TestCertificate named =
          issue(
              place, authority("named " + place).critical(Extension.nameConstraints, onlyExample));
      put("a name that the " + place + " excludes", leaf("o").names(other).signedBy(named));
      put("a name that the " + place + " permits", leaf("p").names(permitted).signedBy(named));
      TestCertificate last =
          issue(
              place,
              authority("last " + place)
                  .critical(Extension.basicConstraints, new BasicConstraints(0)));
      addUnder("within the path length of the " + place, last);
      addUnder("beyond the path length of the " + place, authority("extra").signedBy(last));
      addUnder(
          "only serverAuth in the " + place,
          issue(place, authority("server " + place).usage(id_kp_serverAuth)));
    }
  }

  private TestCertificate issue(String place, TestCertificate.Builder authority) {
    return switch (place) {
      case "root" -> trust(authority.selfSigned());
      case "intermediate" -> authority.signedBy(root);
      default -> trust(authority.signedBy(authority("unlisted").selfSigned()));
    };
  }
}
