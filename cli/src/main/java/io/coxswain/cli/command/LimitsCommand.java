package io.coxswain.cli.command;

import static io.coxswain.operator.storeclient.Tenant.MANAGED;

import io.coxswain.api.admin.Tenant;
import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.report.LimitsReport;
import io.coxswain.cli.screen.LimitsScreen;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "limits",
    description = "List the tenants with their usage and limits, or set or remove a tenant.")
final class LimitsCommand extends Subcommand {
  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Option(
      names = "--set",
      paramLabel = "TENANT",
      description = "Create this tenant, or change the settings that other flags name.")
  @Nullable String set;

  @Option(
      names = "--remove",
      paramLabel = "TENANT",
      description = "Remove this tenant's limits. Its keys, leases and users stay.")
  @Nullable String remove;

  @Mixin TenantOptions settings = new TenantOptions();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    validate();
    try (Cluster cluster = target().openCluster(name)) {
      if (cluster instanceof KubernetesCluster
          && (set != null || (remove != null && remove.startsWith(MANAGED)))) {
        throw new UserError(
            "the operator manages the limits of %s. Edit them in spec.auth.users or"
                + " spec.store.prefixLimits; see docs/tenants.md.",
            cluster.displayName());
      }
      TenantRequests tenants = new TenantRequests(cluster, cluster.addresses());
      if (set != null) {
        createOrUpdateTenant(tenants, set);
      } else if (remove != null) {
        removeTenant(tenants, remove);
      } else {
        LimitsReport report = tenants.fetchReport();
        terminal().show(output.format, report, LimitsScreen.render(report, terminal().style()));
      }
    }
    return 0;
  }

  private void validate() {
    if (set != null && remove != null) {
      throw new UserError("specify --set or --remove, not both.");
    }
    if (set == null && !settings.isEmpty()) {
      throw new UserError("name the tenant that these settings are for with --set TENANT.");
    }
    if (set != null && settings.isEmpty()) {
      throw new UserError("--set needs a setting, such as --prefix shop/ --max-bytes 200Mi.");
    }
    settings.validate();
  }

  private void createOrUpdateTenant(TenantRequests tenants, String tenant) {
    Optional<Tenant> present = tenants.find(tenant);
    if (present.isEmpty() && tenant.startsWith(MANAGED)) {
      throw new UserError(
          "names that start with %s are reserved for the operator. Choose another name.", MANAGED);
    }
    if (present.isEmpty() && settings.prefixes == null && settings.users == null) {
      throw new UserError(
          "there is no tenant %s. To create it, add --prefix, --for-user or both.", tenant);
    }
    tenants.put(
        settings.applyTo(present.orElseGet(() -> Tenant.newBuilder().setName(tenant).build())));
    printDone(tenant, present.isEmpty() ? "created" : "updated");
  }

  private void removeTenant(TenantRequests tenants, String tenant) {
    if (tenants.find(tenant).isEmpty()) {
      throw new UserError("there is no tenant %s. Omit --remove to list the tenants.", tenant);
    }
    tenants.delete(tenant);
    printDone(tenant, "removed");
  }

  private void printDone(String tenant, String result) {
    terminal().out().printf("Done: tenant %s was %s%n", tenant, result);
    if (tenant.startsWith(MANAGED)) {
      terminal().printProgress("If an operator manages this cluster, it will revert the change.");
    }
  }
}
