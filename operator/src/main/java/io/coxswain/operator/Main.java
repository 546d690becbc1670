package io.coxswain.operator;

import io.coxswain.operator.controller.PlatformProbe;
import io.coxswain.operator.controller.RbacPermissions;
import io.coxswain.operator.controller.StoreClusterController;
import io.coxswain.operator.log.StrayOutput;
import io.coxswain.operator.metrics.ApiRequestTimer;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.coxswain.operator.observe.ApiErrors;
import io.coxswain.operator.schema.CrdCheck;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.micrometer.core.instrument.binder.grpc.MetricCollectingClientInterceptor;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The operator's process.
public final class Main {
  private static final Logger LOG = LoggerFactory.getLogger(Main.class);

  private static final Duration STARTUP_RETRY_INTERVAL = Duration.ofSeconds(5);

  private Main() {}

  /// Runs until a signal starts the [GracefulShutdown], or the Lease is lost.
  public static void main(String[] arguments) {
    StrayOutput.capture();
    OperatorSettings settings;
    try {
      settings = OperatorSettings.from(System.getenv());
    } catch (IllegalArgumentException wrong) {
      System.err.println("coxswain-operator: " + wrong.getMessage());
      System.exit(1);
      return;
    }
    LOG.atInfo()
        .addKeyValue("version", OperatorSettings.ownVersion())
        .addKeyValue(
            "namespaces",
            settings.watchNamespaces().isEmpty()
                ? "*"
                : String.join(",", settings.watchNamespaces()))
        .addKeyValue(
            "store-image", settings.plan().storeImage() + ":" + settings.plan().storeVersion())
        .log("starting the operator");
    try {
      run(settings);
    } catch (IOException | InterruptedException | RuntimeException failure) {
      // Exit explicitly, because other threads would keep the useless process alive.
      LOG.error("the operator failed to start and is exiting", failure);
      System.exit(1);
    }
  }

  private static void run(OperatorSettings settings) throws IOException, InterruptedException {
    OperatorMetrics metrics = new OperatorMetrics(OperatorSettings.ownVersion());
    KubernetesClient client = DirectClient.open(new ApiRequestTimer(metrics));
    LeaderElection election = new LeaderElection(settings.lease(), settings.identity(), metrics);
    Operator operator = new Operator(overrider -> configure(overrider, client, election));
    GrpcStoreAdmin store =
        new GrpcStoreAdmin(
            MemberDeadlines.IN_CLUSTER, new MetricCollectingClientInterceptor(metrics.registry()));
    AtomicBoolean initialized = new AtomicBoolean();
    AtomicBoolean started = new AtomicBoolean();
    // A standby replica also runs its informers, so it reports ready too.
    HealthServer health =
        new HealthServer(
            settings.healthPort(),
            () ->
                initialized.get()
                    && (!started.get() || operator.getRuntimeInfo().allEventSourcesAreHealthy()),
            metrics::scrape);
    LOG.atInfo()
        .addKeyValue("address", ":" + health.port())
        .log("listening for probes and Prometheus");
    awaitPermissions(new RbacPermissions(client, settings.watchNamespaces(), settings.lease()));
    warnIfCrdIsOutdated(client);
    Platform platform = awaitPlatform(client, settings.userIds());
    StoreClusterController controller =
        new StoreClusterController(
            client, platform, store, settings.plan(), Clock.systemUTC(), metrics);
    controller.register(operator, settings.watchNamespaces());
    initialized.set(true);
    operator.start();
    new GracefulShutdown(operator, controller, election).install();
    election.whenElected(() -> controller.watchTasks(settings.watchNamespaces()));
    started.set(true);
    LOG.info("started");
  }

  private static Platform awaitPlatform(KubernetesClient client, PlatformProbe.UserIds ids)
      throws InterruptedException {
    while (true) {
      try {
        return PlatformProbe.detect(client, ids);
      } catch (KubernetesClientException failure) {
        LOG.atWarn()
            .addKeyValue("reason", ApiErrors.describe(failure))
            .log("cannot read the API server's version and API groups yet");
        Thread.sleep(STARTUP_RETRY_INTERVAL);
      }
    }
  }

  private static void warnIfCrdIsOutdated(KubernetesClient client) {
    List<String> unknown = CrdCheck.unknownFields(client);
    if (!unknown.isEmpty()) {
      LOG.atWarn()
          .addKeyValue("reason", "missing " + String.join(", ", unknown))
          .addKeyValue("remedy", CrdCheck.REMEDY)
          .log("the StoreCluster CRD is older than the operator");
    }
  }

  /// Logs the missing RBAC permissions and blocks until they are granted.
  private static void awaitPermissions(RbacPermissions permissions) throws InterruptedException {
    List<String> before = List.of();
    for (List<String> missing = missingPermissions(permissions);
        !missing.isEmpty();
        missing = missingPermissions(permissions)) {
      if (!missing.equals(before)) {
        LOG.atWarn()
            .addKeyValue("reason", "missing " + String.join("; ", missing))
            .addKeyValue("remedy", "apply the RBAC roles of the Helm chart")
            .log("waiting for RBAC permissions");
      }
      before = missing;
      Thread.sleep(STARTUP_RETRY_INTERVAL);
    }
  }

  private static List<String> missingPermissions(RbacPermissions permissions) {
    try {
      return permissions.findMissing();
    } catch (KubernetesClientException failure) {
      return List.of("a response from the API server: " + ApiErrors.describe(failure));
    }
  }

  static void configure(
      ConfigurationServiceOverrider overrider, KubernetesClient client, LeaderElection election) {
    overrider
        .withKubernetesClient(client)
        .withUseSSAToPatchPrimaryResource(true)
        // Informers keep retrying, because a permission revoked during startup may be granted
        // again.
        .withStopOnInformerErrorDuringStartup(false);
    election.configure(overrider);
    GracefulShutdown.configure(overrider);
  }
}
