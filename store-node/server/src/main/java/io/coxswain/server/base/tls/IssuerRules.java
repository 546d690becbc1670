package io.coxswain.server.base.tls;

import io.coxswain.server.base.tls.HandshakeFailure.Kind;
import io.coxswain.server.base.tls.HandshakeFailure.Rejection;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;

/// Certificate chain checks that Go (and so etcd) performs but the JDK does not: the root CA's
/// constraints, the extended key usage of all certificates, and the ban on SHA-1 signatures.
final class IssuerRules {
  private IssuerRules() {}

  /// @param presented a chain that the JDK has accepted
  static void check(PresentedChain presented) throws Rejection {
    X509Certificate leaf = presented.chain().getFirst();
    try {
      List<X509Certificate> path =
          presented.authorities().valid().contains(leaf) ? List.of(leaf) : pathToRoot(presented);
      requireUsage(presented, path);
      requireNoSha1(presented, path.subList(0, path.size() - 1));
      requireRootConstraints(presented, path);
    } catch (Rejection explained) {
      throw explained;
    } catch (NameConstraintValidatorException violated) {
      throw invalidChainError(
          presented,
          "the certificate violates a constraint of its root CA: " + violated.getMessage());
    } catch (GeneralSecurityException | IOException | IllegalArgumentException invalid) {
      throw invalidChainError(
          presented, "the certificate chain is invalid: " + invalid.getMessage());
    }
  }

  /// Builds the path from the leaf to the trusted CA, inclusive.
  private static List<X509Certificate> pathToRoot(PresentedChain presented)
      throws GeneralSecurityException {
    X509CertSelector leaf = new X509CertSelector();
    X509Certificate[] chain =
        LenientLeaf.replaceIn(presented.chain().toArray(X509Certificate[]::new));
    leaf.setCertificate(chain[0]);
    PKIXBuilderParameters parameters =
        new PKIXBuilderParameters(
            presented.authorities().valid().stream()
                .map(root -> new TrustAnchor(root, null))
                .collect(Collectors.toSet()),
            leaf);
    parameters.setRevocationEnabled(false);
    parameters.setMaxPathLength(-1);
    parameters.addCertStore(
        CertStore.getInstance("Collection", new CollectionCertStoreParameters(List.of(chain))));
    var built = (PKIXCertPathBuilderResult) CertPathBuilder.getInstance("PKIX").build(parameters);
    List<X509Certificate> path = new ArrayList<>();
    built.getCertPath().getCertificates().forEach(one -> path.add((X509Certificate) one));
    path.add(built.getTrustAnchor().getTrustedCert());
    return path;
  }

  private static void requireUsage(PresentedChain presented, List<X509Certificate> path)
      throws Rejection {
    // The JDK also accepts the usages of server-gated cryptography in place of serverAuth.
    if (!presented.usage().isAllowedBy(path.getFirst())) {
      throw new Rejection(presented.usageFailure());
    }
    for (X509Certificate authority : path.subList(1, path.size())) {
      if (!presented.usage().isAllowedBy(authority)) {
        throw new Rejection(
            presented.failure(
                Kind.WRONG_USAGE,
                "the certificate's CA %s lacks the extended key usage %s"
                    .formatted(authority.getSubjectX500Principal().getName(), presented.usage()),
                "have another CA issue the certificate"));
      }
    }
  }

  private static void requireNoSha1(PresentedChain presented, List<X509Certificate> signed)
      throws Rejection {
    if (signed.stream().anyMatch(one -> one.getSigAlgName().startsWith("SHA1with"))) {
      throw invalidChainError(
          presented, "the certificate or an intermediate CA is signed with SHA-1");
    }
  }

  private static void requireRootConstraints(PresentedChain presented, List<X509Certificate> path)
      throws GeneralSecurityException, IOException, NameConstraintValidatorException {
    X509Certificate root = path.getLast();
    int intermediates = path.size() - 2;
    if (root.getBasicConstraints() >= 0 && intermediates > root.getBasicConstraints()) {
      throw invalidChainError(
          presented, "the chain is longer than the path length of its root CA allows");
    }
    // The JDK ignores a trust anchor's name constraints.
    byte[] constraints = root.getExtensionValue(Extension.nameConstraints.getId());
    if (constraints != null) {
      requirePermittedNames(
          NameConstraints.getInstance(JcaX509ExtensionUtils.parseExtensionValue(constraints)),
          path.subList(0, path.size() - 1));
    }
  }

  private static void requirePermittedNames(
      NameConstraints constraints, List<X509Certificate> issued)
      throws IOException, NameConstraintValidatorException {
    PKIXNameConstraintValidator validator = new PKIXNameConstraintValidator();
    if (constraints.getPermittedSubtrees() != null) {
      validator.intersectPermittedSubtree(constraints.getPermittedSubtrees());
    }
    if (constraints.getExcludedSubtrees() != null) {
      List.of(constraints.getExcludedSubtrees()).forEach(validator::addExcludedSubtree);
    }
    for (X509Certificate certificate : issued) {
      for (GeneralName name : subjectAndAlternativeNames(certificate)) {
        validator.checkPermitted(name);
        validator.checkExcluded(name);
      }
    }
  }

  private static List<GeneralName> subjectAndAlternativeNames(X509Certificate certificate)
      throws IOException {
    List<GeneralName> names = new ArrayList<>();
    names.add(
        new GeneralName(X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded())));
    byte[] extension = certificate.getExtensionValue(Extension.subjectAlternativeName.getId());
    if (extension != null) {
      var alternatives =
          GeneralNames.getInstance(JcaX509ExtensionUtils.parseExtensionValue(extension));
      names.addAll(List.of(alternatives.getNames()));
    }
    return names;
  }

  private static Rejection invalidChainError(PresentedChain presented, String reason) {
    return new Rejection(presented.failure(Kind.INVALID, reason, "issue the certificate again"));
  }
}
