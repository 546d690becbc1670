package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.SecretTemplateSpec;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.certificate.Certificates;
import io.coxswain.operator.view.AuxiliaryTokens;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.SecretView;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Builds a cluster's Secrets: those with its certificates, and the one with the token of its
/// auxiliary pods.
final class Secrets {
  private Secrets() {}

  /// The desired Secrets, plus unused ones whose owner reference must change to match
  /// `whenDeleted`.
  static List<Secret> of(ClusterView view) {
    Map<String, SecretView> desired = Certificates.desiredSecrets(view);
    return Stream.concat(
            desired.entrySet().stream()
                .map(entry -> secret(view, entry.getKey(), entry.getValue())),
            retentionUpdates(view).stream()
                .filter(secret -> !desired.containsKey(secret.getMetadata().getName())))
        .toList();
  }

  /// The desired Secrets that record the revoked certificates.
  static List<Secret> revocations(ClusterView view) {
    Set<String> names = Set.of(view.names().clientCaSecret(), view.names().clientCrlSecret());
    return Certificates.desiredSecrets(view).entrySet().stream()
        .filter(entry -> names.contains(entry.getKey()))
        .map(entry -> secret(view, entry.getKey(), entry.getValue()))
        .toList();
  }

  /// The Secrets whose owner reference must change to match `whenDeleted`, with their data
  /// unchanged. Each carries its resourceVersion, so that the write cannot undo a concurrent
  /// change.
  static List<Secret> retentionUpdates(ClusterView view) {
    return view.objects().stream()
        .filter(object -> object.kind().equals("Secret") && view.owns(object))
        .filter(object -> object.orphan() == view.spec().storage().goesWithTheCluster())
        .flatMap(object ->
            Stream.ofNullable(view.secrets().get(object.name()))
                .map(content ->
                    secret(view, object.name(), content)
                        .edit()
                        .editMetadata()
                        .withResourceVersion(object.resourceVersion())
                        .endMetadata()
                        .build()))
        .toList();
  }

  /// The Secret with the auxiliary pods' token. Like those pods, it is deleted with the cluster.
  static Secret auxiliaryToken(ClusterView view, String token) {
    return new SecretBuilder()
        .withMetadata(Ownership.metadata(view, view.names().auxiliaryTokenSecret()))
        .withData(encode(new SecretView(Map.of(AuxiliaryTokens.ENTRY, token))))
        .build();
  }

  private static Secret secret(ClusterView view, String name, SecretView content) {
    return new SecretBuilder()
        .withMetadata(metadata(view, name))
        .withType(name.equals(view.names().clientCrlSecret()) ? "Opaque" : "kubernetes.io/tls")
        .withData(encode(content))
        .build();
  }

  private static Map<String, String> encode(SecretView content) {
    TreeMap<String, String> data = new TreeMap<>();
    content
        .data()
        .forEach((entry, text) ->
            data.put(
                entry,
                Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.ISO_8859_1))));
    return data;
  }

  private static ObjectMeta metadata(ClusterView view, String name) {
    ObjectMeta own = Ownership.retainedMetadata(view, name);
    return template(view, name)
        .map(template ->
            own.edit()
                .addToLabels(template.labels())
                .addToLabels(own.getLabels())
                .addToAnnotations(template.annotations())
                .build())
        .orElse(own);
  }

  private static Optional<SecretTemplateSpec> template(ClusterView view, String name) {
    if (name.equals(view.names().clientSecret())) {
      return Optional.ofNullable(view.spec().tls()).map(TlsSpec::clientSecretTemplate);
    }
    if (view.spec().auth() == null) {
      return view.object("Secret", name).flatMap(ObjectView::userSecretMetadata);
    }
    return view.spec().wantedUsers().stream()
        .filter(user -> view.names().userSecret(user.name()).equals(name))
        .findFirst()
        .map(UserSpec::secretTemplate);
  }
}
