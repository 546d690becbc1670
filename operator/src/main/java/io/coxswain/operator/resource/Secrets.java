package io.coxswain.operator.resource;

import io.coxswain.operator.certificate.Certificates;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SecretView;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;

/// The Secrets with the certificates of a cluster with TLS.
final class Secrets {
  private Secrets() {}

  static List<Secret> of(ClusterView view) {
    return Certificates.desired(view).entrySet().stream()
        .map(entry -> secret(view, entry.getKey(), entry.getValue()))
        .toList();
  }

  private static Secret secret(ClusterView view, String name, SecretView content) {
    TreeMap<String, String> data = new TreeMap<>();
    content
        .data()
        .forEach((entry, text) ->
            data.put(
                entry,
                Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.ISO_8859_1))));
    return new SecretBuilder()
        .withMetadata(Ownership.retainedMetadata(view, name))
        .withType("kubernetes.io/tls")
        .withData(data)
        .build();
  }
}
