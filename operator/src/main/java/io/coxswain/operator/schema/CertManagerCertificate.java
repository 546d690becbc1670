package io.coxswain.operator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.coxswain.operator.view.CertificateSources;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// cert-manager's resource `Certificate`, of which the operator needs only a few fields.
@Group("cert-manager.io")
@Version("v1")
@Kind(CertificateSources.CERTIFICATE_KIND)
@Singular("certificate")
@Plural("certificates")
public final class CertManagerCertificate extends CustomResource<JsonNode, JsonNode>
    implements Namespaced {

  private static final long serialVersionUID = 1L;

  /// Why the Certificate is not ready for its current generation, or empty if it is ready.
  public Optional<String> pendingReason() {
    long generation = Objects.requireNonNullElse(getMetadata().getGeneration(), 0L);
    Optional<JsonNode> ready =
        Stream.ofNullable(getStatus())
            .flatMap(status -> status.path("conditions").valueStream())
            .filter(condition -> condition.path("type").asText().equals("Ready"))
            .filter(condition -> condition.path("observedGeneration").asLong() == generation)
            .findFirst();
    return ready.isEmpty()
        ? Optional.of("cert-manager has not processed it yet")
        : ready
            .filter(found -> !found.path("status").asText().equals("True"))
            .map(found -> found.path("message").asText());
  }
}
