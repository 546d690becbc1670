package io.coxswain.operator.resource;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.certificates.CertificateTemplate;
import io.coxswain.operator.certificate.CertificateProfile;
import io.coxswain.operator.schema.CertManagerCertificate;
import io.coxswain.operator.view.CertificatePlane;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/// Builds the cert-manager Certificates for the members' ports.
final class CertManagerCertificates {
  private static final ObjectMapper JSON = new ObjectMapper();

  private CertManagerCertificates() {}

  /// The Certificate for a port; empty if the port has no `issuerRef`.
  static Optional<HasMetadata> of(ClusterView view, CertificatePlane plane) {
    return plane
        .issuer(view.spec())
        .map(issuer -> {
          CertManagerCertificate certificate = new CertManagerCertificate();
          certificate.setMetadata(Ownership.metadata(view, plane.certManagerName(view.names())));
          certificate.setSpec(spec(view, plane).set("issuerRef", JSON.valueToTree(issuer)));
          return certificate;
        });
  }

  /// The lifetime and key type are left at cert-manager's defaults, which most issuers accept.
  private static ObjectNode spec(ClusterView view, CertificatePlane plane) {
    CertificateProfile profile = CertificateProfile.of(view, plane);
    ObjectNode spec =
        JSON.createObjectNode().put("secretName", plane.certManagerName(view.names()));
    // Set a subject, because a self-signed certificate would otherwise have an empty issuer name,
    // which Java rejects.
    spec.putObject("subject").putArray("organizations").add(view.names().name());
    spec.putObject("privateKey").put("rotationPolicy", "Always");
    for (String host : profile.hosts()) {
      spec.withArrayProperty(CertificateTemplate.isIpAddress(host) ? "ipAddresses" : "dnsNames")
          .add(host);
    }
    ArrayNode usages = spec.putArray("usages").add("digital signature").add("key encipherment");
    profile.usages().stream().sorted().forEach(usage -> usages.add(usage.label()));
    return spec;
  }
}
