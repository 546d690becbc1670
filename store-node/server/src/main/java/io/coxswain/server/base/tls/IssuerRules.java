package io.coxswain.server.base.tls;

import io.coxswain.server.base.tls.HandshakeFailure.Kind;
import io.coxswain.server.base.tls.HandshakeFailure.Rejection;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathValidator;
import java.security.cert.CertStore;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Certificate chain checks that Go (and so etcd) performs but the JDK does not: the root CA's
/// constraints, the extended key usage of all CAs, and the ban on SHA-1 signatures.
final class IssuerRules {
  private static final String NAME_CONSTRAINTS = "2.5.29.30";

  private IssuerRules() {}

  /// @param presented a chain that the JDK has accepted
  static void check(RejectionCauses presented) throws Rejection {
    if (presented.authorities().valid().contains(presented.chain().getFirst())) {
      return;
    }
    try {
      List<X509Certificate> path = pathToRoot(presented);
      requireUsage(presented, path);
      requireNoSha1(presented, path.subList(0, path.size() - 1));
      requireRootConstraints(presented, path);
    } catch (Rejection explained) {
      throw explained;
    } catch (GeneralSecurityException violated) {
      throw invalidChainError(
          presented,
          "the certificate violates a constraint of its root CA: " + violated.getMessage());
    }
  }

  /// Builds the path from the leaf to the trusted CA, inclusive.
  private static List<X509Certificate> pathToRoot(RejectionCauses presented)
      throws GeneralSecurityException {
    X509CertSelector leaf = new X509CertSelector();
    leaf.setCertificate(presented.chain().getFirst());
    PKIXBuilderParameters parameters =
        new PKIXBuilderParameters(
            presented.authorities().valid().stream()
                .map(root -> new TrustAnchor(root, null))
                .collect(Collectors.toSet()),
            leaf);
    parameters.setRevocationEnabled(false);
    parameters.setMaxPathLength(-1);
    parameters.addCertStore(
        CertStore.getInstance("Collection", new CollectionCertStoreParameters(presented.chain())));
    var built = (PKIXCertPathBuilderResult) CertPathBuilder.getInstance("PKIX").build(parameters);
    List<X509Certificate> path = new ArrayList<>();
    built.getCertPath().getCertificates().forEach(one -> path.add((X509Certificate) one));
    path.add(built.getTrustAnchor().getTrustedCert());
    return path;
  }

  private static void requireUsage(RejectionCauses presented, List<X509Certificate> path)
      throws Rejection {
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

  private static void requireNoSha1(RejectionCauses presented, List<X509Certificate> signed)
      throws Rejection {
    if (signed.stream().anyMatch(one -> one.getSigAlgName().startsWith("SHA1with"))) {
      throw invalidChainError(
          presented, "the certificate or an intermediate CA is signed with SHA-1");
    }
  }

  private static void requireRootConstraints(RejectionCauses presented, List<X509Certificate> path)
      throws GeneralSecurityException {
    X509Certificate root = path.getLast();
    int intermediates = path.size() - 2;
    if (root.getBasicConstraints() >= 0 && intermediates > root.getBasicConstraints()) {
      throw invalidChainError(
          presented, "the chain is longer than the path length of its root CA allows");
    }
    // The JDK ignores a trust anchor's name constraints, so validate again with the root CA as part
    // of the path. That works only if the root CA is its own issuer.
    if (root.getExtensionValue(NAME_CONSTRAINTS) != null
        && root.getIssuerX500Principal().equals(root.getSubjectX500Principal())) {
      PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(root, null)));
      parameters.setRevocationEnabled(false);
      var _ =
          CertPathValidator.getInstance("PKIX")
              .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
    }
  }

  private static Rejection invalidChainError(RejectionCauses presented, String reason) {
    return new Rejection(presented.failure(Kind.INVALID, reason, "issue the certificate again"));
  }
}
