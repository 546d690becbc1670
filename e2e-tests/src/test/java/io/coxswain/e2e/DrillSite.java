package io.coxswain.e2e;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// One Kubernetes cluster of [DisasterDrillTest], with the StoreCluster `config`.
///
/// @param context its name in `docs/standby.md` and in the kubeconfig
/// @param host the address at which clients and the other site reach it
record DrillSite(String context, KubernetesClient kubernetes, String host, String s3Url)
    implements AutoCloseable {
  static final String NAMESPACE = "drill";
  private static final String CLUSTER = "config";
  private static final int NODE_PORT = 32379;

  /// A NodePort takes the place of a load balancer.
  private static final String PREREQUISITES =
      """
      apiVersion: v1
      kind: Namespace
      metadata: {name: %1$s}
      ---
      apiVersion: v1
      kind: Service
      metadata: {namespace: %1$s, name: external}
      spec:
        type: NodePort
        selector: {statefulset.kubernetes.io/pod-name: config-0}
        ports: [{port: 2379, nodePort: %2$d}]
      ---
      apiVersion: v1
      kind: Secret
      metadata: {namespace: %1$s, name: s3}
      stringData: {AWS_ACCESS_KEY_ID: my-id, AWS_SECRET_ACCESS_KEY: my-secret}
      """
          .formatted(NAMESPACE, NODE_PORT);

  /// Creates the prerequisites of the StoreCluster, and writes `CONTEXT.kubeconfig` into `directory`.
  /// That file has no current context, so a command without `--context` fails.
  static DrillSite prepare(
      String context, KubernetesClient kubernetes, Path kubeconfig, Path directory)
      throws IOException {
    Commands.run(
            List.of("kubectl", "--kubeconfig=" + kubeconfig, "apply", "-f", "-"), PREREQUISITES)
        .ok();
    Files.writeString(
        directory.resolve(context + ".kubeconfig"),
        Files.readString(kubeconfig)
            .replaceAll("current-context:.*", "")
            .replace("coxswain-testbed", context)
            .replace("name: user", "name: " + context)
            .replace("user: user", "user: %s, namespace: %s".formatted(context, NAMESPACE)));
    return new DrillSite(
        context, kubernetes, TestBed.nodeAddress(kubernetes), S3Server.urlForPodsOf(kubernetes));
  }

  StoreUnderTest store() {
    return new StoreUnderTest(kubernetes, NAMESPACE, CLUSTER);
  }

  String endpoint() {
    return host + ":" + NODE_PORT;
  }

  /// Connects with this site's current certificate for the user `app`.
  ManagedChannel connectAsApp() {
    return certificateIn("config-user-app").connect(endpoint());
  }

  ClientCertificate certificateIn(String secret) {
    return ClientCertificate.of(kubernetes, NAMESPACE, CLUSTER, secret);
  }

  /// The YAML with which this site reaches the backup storage of `owner`.
  String backupStorageOf(DrillSite owner) {
    return "{s3: {bucket: backups, prefix: %s, endpoint: '%s', credentialsSecretName: s3}}"
        .formatted(owner.context, s3Url);
  }

  /// The UIDs of the member, the backup agent and the replicator.
  List<String> podUids() {
    return kubernetes.pods().inNamespace(NAMESPACE).list().getItems().stream()
        .filter(pod -> !pod.isMarkedForDeletion())
        .map(pod -> pod.getMetadata().getUid())
        .toList();
  }

  /// Saves the evidence for the report of a failure, and closes the client.
  @Override
  public void close() {
    try (kubernetes) {
      Evidence.gather(kubernetes, NAMESPACE, CLUSTER, context + "-");
    }
  }
}
