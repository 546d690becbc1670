package io.coxswain.e2e;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.e2e.SoakRound.Work;
import io.coxswain.harness.Release;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/// The StoreCluster of the soak, and the routine work on it.
final class SoakCluster {
  /// The name that the control plane tutorial uses.
  static final String NAME = "registry";

  private static final Duration PATIENCE = Duration.ofMinutes(12);

  private static final List<String> CONDITIONS =
      List.of("Ready", "CertificatesReady", "AuthReady", "VolumesReady", "BackupReady");

  private final StoreUnderTest store;
  private final String currentVersion = TestBed.version();
  private int volumeMebibytes = 1024;
  private boolean hasMoreMemory;

  SoakCluster(StoreUnderTest store) {
    this.store = store;
  }

  static String backupStorage(S3Server s3) {
    return "{s3: {bucket: backups, endpoint: \"%s\", credentialsSecretName: s3}, encryptionSecretName: backup-key}"
        .formatted(s3.url());
  }

  /// The Secret `CLUSTER-SUFFIX`.
  static ClientCertificate certificate(KubernetesClient kubernetes, String cluster, String suffix) {
    return ClientCertificate.of(kubernetes, TestBed.NAMESPACE, cluster, cluster + "-" + suffix);
  }

  /// Starts with the last release if the first work is the upgrade.
  void create(S3Server s3, Work first) throws IOException {
    String version = currentVersion;
    if (first == Work.UPGRADE) {
      Release release = Release.last();
      TestBed.loadRelease(release);
      version = release.version();
    }
    store.createAgain(
        """
        version: %s
        storage: {size: 1Gi, storageClassName: slow-resize}
        pod:
          topologySpreadConstraints:
            - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
        tls: {}
        auth:
          users:
            - {name: kube, root: true}
            - {name: certified, permissions: [{prefix: certified/}]}
            - {name: password, login: Password, permissions: [{prefix: password/}]}
        update: {featureLevelSoak: 0s}
        backup:
          storage: %s
          schedule: "*/5 * * * *"
          retention: {count: 3}
        """
            .formatted(version, backupStorage(s3)));
    awaitReady();
  }

  /// Returns when only [#awaitReady] is left to do.
  void perform(Work work) {
    switch (work) {
      case UPGRADE -> {
        change("{\"version\":\"%s\"}".formatted(currentVersion));
        await(
            "the new version",
            status ->
                status.version() != null && currentVersion.equals(status.version().current()));
      }
      case CHANGE_MEMORY -> {
        hasMoreMemory = !hasMoreMemory;
        change(
            "{\"pod\":{\"resources\":{\"limits\":{\"memory\":\"%s\"}}}}"
                .formatted(hasMoreMemory ? "896Mi" : "768Mi"));
      }
      case SCALE_OUT_AND_IN -> {
        change("{\"replicas\":5}");
        await("five voters", status -> Objects.equals(status.votingMembers(), 5));
        change("{\"replicas\":3}");
      }
      case EXPAND_VOLUMES -> {
        volumeMebibytes += 16;
        change("{\"storage\":{\"size\":\"%dMi\"}}".formatted(volumeMebibytes));
      }
      case RENEW_CERTIFICATES -> renewCertificates();
    }
  }

  private void change(String spec) {
    store.patch("{\"spec\":%s}".formatted(spec));
  }

  /// Follows the manual's steps for a leaked key.
  private void renewCertificates() {
    String secrets = "secret %1$s-server-tls %1$s-peer-tls %1$s-user-kube".formatted(NAME);
    TestBed.type("kubectl delete --ignore-not-found " + secrets);
    TestBed.type(
        "kubectl annotate stc %s --overwrite coxswain.dev/look=$(date +%%s)".formatted(NAME));
    TestBed.type("kubectl get " + secrets);
  }

  StoreClusterStatus awaitReady() {
    Long generation = store.resource().require().getMetadata().getGeneration();
    return await(
        "Ready, with current backups",
        status ->
            generation.equals(status.observedGeneration())
                && CONDITIONS.stream().allMatch(type -> StoreUnderTest.is(status, type, "True"))
                && StoreUnderTest.is(status, "Progressing", "False")
                && "3/3".equals(status.ready()));
  }

  private StoreClusterStatus await(String what, Predicate<StoreClusterStatus> enough) {
    return store.await(what, PATIENCE, enough);
  }
}
