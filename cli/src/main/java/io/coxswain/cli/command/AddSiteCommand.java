package io.coxswain.cli.command;

import static java.util.stream.Collectors.joining;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.crd.v1alpha1.Messages;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.SiteSpecBuilder;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.SiteUrls;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "add-site",
    description =
        "Print the Secret and the StoreCluster with which another site joins. Changes nothing.")
final class AddSiteCommand extends Subcommand {
  private static final String LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";
  private static final String PEER_URL = "https://[-a-z0-9.{}]+:[0-9]*(\\{ordinal})?";
  private static final int NAME_CHARS_MAX = 40;
  private static final int REPLICAS_MAX = 9;

  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Option(
      names = "--site",
      required = true,
      paramLabel = "SITE",
      description = "Name of the new site, such as west.")
  String site = "";

  @Option(
      names = "--peer-url",
      required = true,
      paramLabel = "TEMPLATE",
      description =
          "Where all sites reach a new member, such as https://{member}.west.example.com:2380.")
  String peerUrl = "";

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "Members in the new site. Default: as in this site, or 1 for a tie-breaker.")
  @Nullable Integer replicas;

  @Option(
      names = "--role",
      paramLabel = "ROLE",
      description = "full, preferred or tie-breaker. Default: full.")
  String role = "full";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the new StoreCluster. Default: NAME-SITE.")
  @Nullable String newName;

  @Option(
      names = "--target-namespace",
      paramLabel = "NAME",
      description = "Namespace of the new StoreCluster. Default: that of this one.")
  @Nullable String targetNamespace;

  @Override
  public Integer call() {
    requireDnsLabel("--site", site);
    if (replicas != null && (replicas < 1 || replicas > REPLICAS_MAX)) {
      throw new UserError("--replicas must be from 1 to %d.", REPLICAS_MAX);
    }
    SiteSpec wanted = SiteSpecBuilder.builder().name(site).peerURL(peerUrl).role(role()).build();
    requirePeerUrl(wanted);
    try (KubernetesCluster cluster =
        target().openKubernetes(name, "Start the new members with --site; see docs/sites.md.")) {
      ClusterNames joining = namesForNewSite(cluster.names());
      terminal()
          .out()
          .print(
              new SiteManifests(Sites.of(cluster), joining, wanted, replicas).renderYaml(cluster));
      terminal().out().flush();
      terminal()
          .printProgress(
              "Make %s reachable from all sites, then apply this output in the site %s. It contains a private key with full access to the cluster, so do not commit it. When %s is Ready, delete the Secret %s."
                  .formatted(peerUrl, site, joining.name(), SiteManifests.secretName(joining)));
      terminal()
          .printProgress(
              "Not copied: backups, TLS settings, the StorageClass, pull Secrets, pod settings"
                  + " other than resources, leadership, the client Service and the NetworkPolicy.");
    }
    return 0;
  }

  private SiteSpec.Role role() {
    return switch (role) {
      case "full" -> SiteSpec.Role.FULL;
      case "preferred" -> SiteSpec.Role.PREFERRED;
      case "tie-breaker" -> SiteSpec.Role.TIE_BREAKER;
      default ->
          throw new UserError("--role must be full, preferred or tie-breaker, not '%s'.", role);
    };
  }

  private ClusterNames namesForNewSite(ClusterNames existingSite) {
    String namespace = Objects.requireNonNullElse(targetNamespace, existingSite.namespace());
    String chosen = Objects.requireNonNullElse(newName, existingSite.name() + "-" + site);
    requireDnsLabel("--target-namespace", namespace);
    requireDnsLabel("--name", chosen);
    if (chosen.length() > NAME_CHARS_MAX || !Character.isLetter(chosen.charAt(0))) {
      throw new UserError(
          "the name %s must start with a letter and have at most %d characters. Set another"
              + " --name.",
          chosen, NAME_CHARS_MAX);
    }
    return new ClusterNames(namespace, chosen);
  }

  private static void requireDnsLabel(String flag, String value) {
    if (!value.matches(LABEL)) {
      throw new UserError(
          "%s must be at most 63 lowercase letters, digits and inner hyphens, not '%s'.",
          flag, value);
    }
  }

  private static void requirePeerUrl(SiteSpec site) {
    if (!site.peerURL().matches(PEER_URL) || !SiteUrls.areValid(site)) {
      throw new UserError("%s.", Messages.SITE_PEER_URL.replace("site.peerURL", "--peer-url"));
    }
  }
}
