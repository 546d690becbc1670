package io.coxswain.operator.resource;

import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Builds the members' ServiceAccount. No token is mounted, because members never call the
/// Kubernetes API. Pods without their own pull secrets inherit those of the ServiceAccount.
public final class ServiceAccounts {
  /// The entries of `imagePullSecrets` that the operator has added, separated by commas.
  private static final String OWN_PULL_SECRETS = "coxswain.dev/pull-secrets";

  private ServiceAccounts() {}

  static ServiceAccount forMembers(ClusterView view, PlanSettings settings) {
    return new ServiceAccountBuilder()
        .withMetadata(Ownership.metadata(view, view.names().serviceAccount()))
        .editMetadata()
        .addToAnnotations(
            settings.storePullSecrets().isEmpty()
                ? Map.of()
                : Map.of(OWN_PULL_SECRETS, String.join(",", settings.storePullSecrets())))
        .endMetadata()
        .withAutomountServiceAccountToken(false)
        .withImagePullSecrets(
            settings.storePullSecrets().stream().map(LocalObjectReference::new).toList())
        .build();
  }

  /// Returns the object to apply. If `wanted` is a ServiceAccount with pull secrets, it is merged
  /// with the existing ServiceAccount, which `read` fetches. Any other object is returned
  /// unchanged.
  public static HasMetadata mergeWithExisting(
      HasMetadata wanted, Function<ServiceAccount, Optional<ServiceAccount>> read) {
    return wanted instanceof ServiceAccount account && !account.getImagePullSecrets().isEmpty()
        ? read.apply(account)
            .map(present -> withExistingPullSecrets(account, present))
            .orElse(account)
        : wanted;
  }

  /// Keeps the pull secrets that others have added, as OpenShift does for its registry. Server-side
  /// apply replaces `imagePullSecrets` as a whole, and so would remove them. The result can be
  /// applied only while `present` is unchanged.
  public static ServiceAccount withExistingPullSecrets(
      ServiceAccount wanted, ServiceAccount present) {
    List<String> formerlyOwn =
        Optional.ofNullable(present.getMetadata().getAnnotations())
            .map(annotations -> annotations.get(OWN_PULL_SECRETS))
            .map(names -> List.of(names.split(",", -1)))
            .orElse(List.of());
    List<LocalObjectReference> own = wanted.getImagePullSecrets();
    Stream<LocalObjectReference> kept =
        present.getImagePullSecrets().stream()
            .filter(secret ->
                own.contains(secret)
                    || formerlyOwn.stream().noneMatch(name -> name.equals(secret.getName())));
    return wanted
        .edit()
        .editMetadata()
        .withResourceVersion(present.getMetadata().getResourceVersion())
        .endMetadata()
        .withImagePullSecrets(Stream.concat(kept, own.stream()).distinct().toList())
        .build();
  }
}
