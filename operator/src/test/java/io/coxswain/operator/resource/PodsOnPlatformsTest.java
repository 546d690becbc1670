package io.coxswain.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.BackupSpecBuilder;
import io.coxswain.crd.v1alpha1.BackupStorageSpec;
import io.coxswain.crd.v1alpha1.BackupStorageSpecBuilder;
import io.coxswain.crd.v1alpha1.ImportSpec;
import io.coxswain.crd.v1alpha1.ImportSpecBuilder;
import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.crd.v1alpha1.ScratchSpec;
import io.coxswain.operator.assess.rollout.PodRevision;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Member and helper pods as admission, drains, autoscalers and service meshes see them.
class PodsOnPlatformsTest {
  private static final BackupStorageSpec STORAGE =
      BackupStorageSpecBuilder.builder().claimName("backups").build();

  private final ModelCluster cluster = ModelCluster.atRest(3);

  @BeforeEach
  void backUp() {
    cluster.helpers.backup = BackupSpecBuilder.builder().storage(STORAGE).build();
    new ModelWorld(cluster).pass();
    cluster.helpers.importFrom =
        ImportSpecBuilder.builder().endpoints(List.of("http://etcd")).build();
  }

  private void pod(String yaml) {
    cluster.pod = Serialization.unmarshal(yaml, PodSpec.class);
  }

  private PodTemplateSpec member() {
    ClusterView view = ModelViews.of(cluster);
    return StatefulSets.template(view, Objects.requireNonNull(view.status().version()), "");
  }

  private <T> List<T> helperObjects(Class<T> kind) {
    return AuxiliaryObjects.of(ModelViews.of(cluster)).stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  /// The agent, then the importer.
  private List<PodTemplateSpec> helpers() {
    List<Deployment> deployments = helperObjects(Deployment.class);
    assertThat(deployments).hasSize(2);
    return deployments.stream().map(one -> one.getSpec().getTemplate()).toList();
  }

  private List<PodTemplateSpec> all() {
    return Stream.concat(Stream.of(member()), helpers().stream()).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | null                              | 65532 | 65532 | 65532
          false | {supplementalGroups: [7]}         | 65532 | 65532 | 65532
          false | {runAsUser: 1000}                 | 1000  | 1000  | 1000
          false | {runAsGroup: 0, fsGroup: 2000}    | 65532 | 0     | 2000
          false | {}                                |       |       |
          true  | null                              |       |       |
          true  | {runAsUser: 1000680001}           | 1000680001 |  |
          """)
  void idsComeFromTheSpecThePlatformOrTheImage(
      boolean assigned,
      String context,
      @Nullable Long user,
      @Nullable Long group,
      @Nullable Long fsGroup) {
    cluster.nodes.platform = new Platform(assigned, true);
    pod("securityContext: " + context);
    String revision = PodRevision.of(ModelViews.of(cluster));
    assertThat(all())
        .extracting(pod -> pod.getSpec().getSecurityContext())
        .allSatisfy(got -> {
          assertThat(got.getRunAsUser()).isEqualTo(user);
          assertThat(got.getRunAsGroup()).isEqualTo(group);
          assertThat(got.getFsGroup()).isEqualTo(fsGroup);
          assertThat(got.getRunAsNonRoot()).isTrue();
          assertThat(got.getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
        });
    cluster.nodes.platform = new Platform(!assigned, false);
    assertThat(PodRevision.of(ModelViews.of(cluster))).as("restarts nobody").isEqualTo(revision);
  }

  @Test
  void ephemeralStorageIsRequestedForEveryPod() {
    pod("resources: {requests: {ephemeral-storage: 2Gi}, limits: {ephemeral-storage: 4Gi}}");
    assertThat(all())
        .extracting(pod -> pod.getSpec().getContainers().getFirst().getResources())
        .allSatisfy(got -> {
          assertThat(got.getRequests()).containsEntry("ephemeral-storage", new Quantity("2Gi"));
          assertThat(got.getLimits()).containsEntry("ephemeral-storage", new Quantity("4Gi"));
        });
  }

  @Test
  void byDefaultNoPodStopsADrainOrNeedsAnotherPvc() {
    assertThat(all())
        .flatExtracting(pod -> pod.getSpec().getVolumes())
        .noneMatch(volume -> volume.getEmptyDir() != null || volume.getEphemeral() != null);
    Container agent = own(helpers().getFirst());
    assertThat(agent.getArgs()).contains("--scratch=/tmp");
    assertThat(agent.getSecurityContext().getReadOnlyRootFilesystem()).isFalse();
  }

  /// `jcmd` attaches through a socket in `/tmp`.
  @Test
  void membersAndTheImporterHaveAReadOnlyRootAndTmpOnTheirVolume() {
    assertThat(List.of(own(member()), own(helpers().getLast())))
        .allMatch(container -> container.getSecurityContext().getReadOnlyRootFilesystem())
        .flatExtracting(Container::getVolumeMounts)
        .filteredOn(mount -> mount.getMountPath().equals("/tmp"))
        .extracting(mount -> mount.getName() + "/" + mount.getSubPath())
        .containsExactly("data/tmp", "journal/tmp");
  }

  private static Container own(PodTemplateSpec pod) {
    return pod.getSpec().getContainers().getFirst();
  }

  @Test
  void withAScratchVolumeNoPodStopsADrain() {
    cluster.helpers.backup =
        BackupSpecBuilder.builder()
            .storage(STORAGE)
            .scratch(new ScratchSpec("4Gi", "cheap"))
            .build();
    assertThat(all())
        .noneMatch(PodsOnPlatformsTest::hasEmptyDir)
        .allMatch(pod -> own(pod).getSecurityContext().getReadOnlyRootFilesystem());
    PersistentVolumeClaimSpec claim =
        helpers()
            .getFirst()
            .getSpec()
            .getVolumes()
            .getFirst()
            .getEphemeral()
            .getVolumeClaimTemplate()
            .getSpec();
    assertThat(claim.getStorageClassName()).isEqualTo("cheap");
    assertThat(claim.getResources().getRequests()).containsEntry("storage", new Quantity("4Gi"));
  }

  private static boolean hasEmptyDir(PodTemplateSpec pod) {
    return pod.getSpec().getVolumes().stream().anyMatch(volume -> volume.getEmptyDir() != null);
  }

  @Test
  void aMemberPausesBeforeItStopsWhereKubernetesCanSleep() {
    assertThat(
            member()
                .getSpec()
                .getContainers()
                .getFirst()
                .getLifecycle()
                .getPreStop()
                .getSleep()
                .getSeconds())
        .isEqualTo(5);
    cluster.nodes.platform = new Platform(false, false);
    assertThat(member().getSpec().getContainers().getFirst().getLifecycle()).isNull();
  }

  @Test
  void helpersGetTheUsersLabelsExceptThoseThatSelectMembers() {
    pod(
        """
        labels: {team: blue, app: store, tier: data, coxswain.dev/cluster: config, app.kubernetes.io/component: db}
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: zone, labelSelector: {matchLabels: {app: store}}}
            - {topologyKey: rack, labelSelector: {matchExpressions: [{key: tier, operator: Exists}]}}
        """);
    assertThat(helpers().getFirst().getMetadata().getLabels())
        .isEqualTo(
            Map.of(
                "team",
                "blue",
                "coxswain.dev/helper-of",
                "config",
                "app.kubernetes.io/component",
                "backup"));
  }

  @Test
  void everyPortOfAHelperIsInAService() {
    cluster.helpers.importFrom =
        new ImportSpec(List.of("http://etcd"), null, new ImportSpec.Learner(null, null));
    assertThat(helpers())
        .zipSatisfy(
            helperObjects(Service.class),
            (pod, service) -> {
              assertThat(pod.getMetadata().getLabels())
                  .containsAllEntriesOf(service.getSpec().getSelector());
              assertThat(service.getSpec().getPorts())
                  .extracting(port -> port.getTargetPort().getStrVal())
                  .containsExactlyInAnyOrderElementsOf(
                      pod.getSpec().getContainers().getFirst().getPorts().stream()
                          .map(ContainerPort::getName)
                          .toList());
            });
  }
}
