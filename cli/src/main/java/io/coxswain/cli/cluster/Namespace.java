package io.coxswain.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A namespace in the Kubernetes cluster that kubectl would use.
public record Namespace(KubernetesClient client, String name) implements AutoCloseable {
  /// Creates a client for a namespace. A null argument takes its default from the kubeconfig or the
  /// environment.
  public static Namespace open(
      @Nullable Path kubeconfig, @Nullable String context, @Nullable String namespace) {
    if (kubeconfig != null) {
      if (!Files.isReadable(kubeconfig)) {
        throw new UserError("--kubeconfig: cannot read %s.", kubeconfig);
      }
      System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, kubeconfig.toString());
    }
    Config config = Kubeconfig.load(context);
    if (context != null
        && config.getContexts().stream().noneMatch(known -> known.getName().equals(context))) {
      throw new UserError(
          "the kubeconfig has no context %s. Run kubectl config get-contexts to list the contexts.",
          context);
    }
    if (config.getCurrentContext() == null && System.getenv("KUBERNETES_SERVICE_HOST") == null) {
      throw new UserError(
          "no Kubernetes cluster is configured. Set KUBECONFIG as you would for kubectl. For"
              + " members outside Kubernetes, use --endpoints, such as --endpoints"
              + " 127.0.0.1:2379.");
    }
    config.setRequestRetryBackoffLimit(1);
    return new Namespace(
        new KubernetesClientBuilder().withConfig(config).build(),
        namespace != null
            ? namespace
            : Objects.requireNonNullElse(config.getNamespace(), "default"));
  }

  /// Returns the name of the namespace's StoreCluster, and throws unless there is exactly one.
  public String requireSingleClusterName() {
    List<UntypedStoreCluster> all = clusters();
    if (all.size() != 1) {
      throw all.isEmpty()
          ? notFoundError("no StoreCluster")
          : new UserError(
              "namespace %s has several StoreClusters. Specify one of: %s", name, formatNames(all));
    }
    return all.getFirst().getMetadata().getName();
  }

  /// The StoreClusters of all namespaces.
  public List<JsonNode> allClusters() {
    return listRequiringCrd(
            () -> client.resources(UntypedStoreCluster.class).inAnyNamespace().list().getItems())
        .stream()
        .map(one -> client.getKubernetesSerialization().convertValue(one, JsonNode.class))
        .toList();
  }

  private List<UntypedStoreCluster> clusters() {
    return listRequiringCrd(
        () -> client.resources(UntypedStoreCluster.class).inNamespace(name).list().getItems());
  }

  private List<UntypedStoreCluster> listRequiringCrd(Supplier<List<UntypedStoreCluster>> list) {
    try {
      return list.get();
    } catch (KubernetesClientException refused) {
      if (refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        throw new UserError(
            "the Kubernetes cluster at %s does not have the StoreCluster CRD. Install the operator"
                + " (helm install coxswain helm/coxswain), or select another cluster with"
                + " --context.",
            client.getMasterUrl());
      }
      throw refused;
    }
  }

  /// Creates a not-found error that lists the StoreClusters in this namespace, or else in others.
  ///
  /// @param what the missing object, such as `no StoreCluster config`
  UserError notFoundError(String what) {
    List<UntypedStoreCluster> here = clusters();
    return new UserError(
        "there is %s in namespace %s. %s",
        what,
        name,
        here.isEmpty()
            ? otherNamespacesHint()
            : "StoreClusters in this namespace: " + formatNames(here));
  }

  private String otherNamespacesHint() {
    try {
      String found =
          client.resources(UntypedStoreCluster.class).inAnyNamespace().list().getItems().stream()
              .map(HasMetadata::getMetadata)
              .map(one -> "%s -n %s".formatted(one.getName(), one.getNamespace()))
              .limit(10)
              .collect(Collectors.joining(", "));
      return found.isEmpty()
          ? "No other namespace has one either. To create one, run: kubectl apply -f"
              + " deploy/examples/storecluster.yaml"
          : "StoreClusters in other namespaces: " + found;
    } catch (KubernetesClientException forbidden) {
      return "Use -n to select another namespace.";
    }
  }

  private static String formatNames(List<UntypedStoreCluster> clusters) {
    return clusters.stream()
        .map(cluster -> cluster.getMetadata().getName())
        .collect(Collectors.joining(", "));
  }

  @Override
  public void close() {
    client.close();
  }
}
