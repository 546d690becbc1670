package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The flags for generating the Secret that the other cluster of a primary-standby pair uses to
/// connect to this cluster.
final class StandbyCredentials {
  @Option(
      names = "--secret",
      required = true,
      paramLabel = "NAME",
      description = "Name of the Secret in the other site: its spec.standby.credentialsSecretName.")
  String secret = "";

  @Option(
      names = "--root-user",
      paramLabel = "USER",
      description = "With spec.auth: the user whose certificate is copied. Default: replicator.")
  String user = "replicator";

  @Option(
      names = "--target-namespace",
      paramLabel = "NAME",
      description = "Namespace in the other site. Default: that of this StoreCluster.")
  @Nullable String targetNamespace;

  Manifests manifests(KubernetesCluster cluster) {
    return new Manifests(
        cluster, Objects.requireNonNullElse(targetNamespace, cluster.names().namespace()));
  }

  String renderSecret(KubernetesCluster cluster) {
    StoreClusterSpec spec = cluster.fetchStoreCluster().getSpec();
    if (spec.tls() == null || spec.site() != null) {
      throw new UserError(
          "%s needs spec.tls and no spec.site to be part of a pair. See docs/standby.md.",
          cluster.displayName());
    }
    if (spec.auth() == null) {
      return manifests(cluster).renderSecretCopy(cluster.names().clientSecret(), secret);
    }
    // Require a user that authenticates with a certificate. A password works only while the cluster
    // that generated it is the primary.
    if (spec.wantedUsers().stream()
        .noneMatch(one -> one.name().equals(user) && one.mayDoEverything() && !one.hasPassword())) {
      throw new UserError(
          "%s has no user %s with root access and a certificate. Add {name: replicator, root: true}"
              + " to spec.auth.users, or name another with --root-user.",
          cluster.displayName(), user);
    }
    return manifests(cluster).renderSecretCopy(cluster.names().userSecret(user), secret);
  }
}
