package io.coxswain.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.crd.v1alpha1.StoreCluster;
import java.net.URI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "add-standby",
    description =
        "Print the Secret and the StoreCluster of a standby for this cluster. Changes nothing.")
final class AddStandbyCommand extends Subcommand {

  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Mixin StandbyCredentials credentials = new StandbyCredentials();

  @Option(
      names = "--primary-url",
      required = true,
      paramLabel = "URL",
      description =
          "Where the other site reaches this cluster, such as"
              + " https://config.east.example.com:2379.")
  URI primaryUrl = URI.create("");

  @Option(
      names = "--standby-url",
      required = true,
      paramLabel = "URL",
      description = "Where this site will reach the standby.")
  URI standbyUrl = URI.create("");

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the new StoreCluster. Default: that of this one.")
  @Nullable String newName;

  @Override
  public Integer call() {
    requireUrl("--primary-url", primaryUrl);
    requireUrl("--standby-url", standbyUrl);
    try (KubernetesCluster cluster = target().openKubernetes(name, "See docs/standby.md.")) {
      StoreCluster resource = cluster.fetchStoreCluster();
      StandbyStatus status = KubernetesCluster.status(resource).standby();
      if (status != null && status.role() != StandbyStatus.Role.PRIMARY) {
        throw new UserError("%s is not a running primary. Check --context.", cluster.displayName());
      }
      Manifests manifests = credentials.manifests(cluster);
      terminal()
          .out()
          .print(
              credentials.renderSecret(cluster)
                  + manifests.renderStoreCluster(
                      Objects.requireNonNullElse(newName, cluster.names().name()),
                      buildStandbySpec(manifests, resource)));
      terminal().out().flush();
      terminal()
          .printProgress(
              "Apply this output in the other site. It contains a private key with full access to the cluster, so do not commit it. Then run standby-credentials there, apply its Secret here, and point this cluster's spec.standby at %s (docs/standby.md)."
                  .formatted(standbyUrl));
      terminal()
          .printProgress(
              "Not copied: backups, TLS settings, the StorageClass, pull Secrets, pod settings"
                  + " other than resources, leadership, the client Service except its type, and the"
                  + " NetworkPolicy.");
    }
    return 0;
  }

  private ObjectNode buildStandbySpec(Manifests manifests, StoreCluster primary) {
    ObjectNode spec = manifests.portableSpec(primary, "/clientService/type");
    spec.withObject("/tls").putArray("hosts").add(standbyUrl.getHost());
    spec.putObject("standby")
        .put("initialRole", "Standby")
        .put("credentialsSecretName", credentials.secret)
        .putArray("remoteEndpoints")
        .add(primaryUrl.toString());
    return spec;
  }

  private static void requireUrl(String flag, URI url) {
    if (!"https".equals(url.getScheme()) || url.getHost() == null) {
      throw new UserError("%s must have the form https://HOST:PORT, not '%s'.", flag, url);
    }
  }
}
