package io.coxswain.crd.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class SerializationTest {
  @Test
  void whatTheSpecLeavesOutIsFilledWithTheSchemasDefaults() {
    StoreCluster cluster =
        Serialization.unmarshal(
            """
            apiVersion: coxswain.dev/v1alpha1
            kind: StoreCluster
            metadata: {name: config}
            spec: {storage: {size: 1Gi}}
            """,
            StoreCluster.class);
    assertThat(cluster.getSpec().wantedReplicas()).isEqualTo(3);
    assertThat(cluster.getSpec().wantedTiming().wantedMode()).isEqualTo(TimingSpec.Mode.AUTO);
    assertThat(cluster.getSpec().changesStopped()).isFalse();
  }

  @Test
  void everySpecFieldIsRead() {
    StoreCluster cluster =
        Serialization.unmarshal(
            """
            apiVersion: coxswain.dev/v1alpha1
            kind: StoreCluster
            metadata: {name: config}
            spec:
              replicas: 5
              version: 0.1.0
              image:
                repository: example.org/store
                tag: "7"
                pullPolicy: Always
                pullSecrets: [{name: registry}]
              storage: {size: 1Gi, storageClassName: fast}
              timing: {mode: Fixed, heartbeatMillis: 50, electionMillis: 500}
              store: {quota: 400Mi, compaction: {retention: 1h}}
              pod: {resources: {requests: {cpu: 1, memory: 256Mi}, limits: {memory: 512Mi}}}
              update: {type: OnDelete}
              leadership: {preferredZones: [b]}
              tls: {}
              auth: {users: [{name: app, login: Password, permissions: [{prefix: app/}]}]}
              paused: true
              aFieldOfTheFuture: ignored
            """,
            StoreCluster.class);
    StoreClusterSpec spec = cluster.getSpec();
    assertThat(spec)
        .isEqualTo(
            StoreClusterSpecBuilder.builder()
                .replicas(5)
                .version("0.1.0")
                .image(
                    ImageSpecBuilder.builder()
                        .repository("example.org/store")
                        .tag("7")
                        .pullPolicy(ImageSpec.PullPolicy.ALWAYS)
                        .pullSecrets(List.of(new ImageSpec.SecretName("registry")))
                        .build())
                .storage(StorageSpecBuilder.builder().size("1Gi").storageClassName("fast").build())
                .timing(
                    TimingSpecBuilder.builder()
                        .mode(TimingSpec.Mode.FIXED)
                        .heartbeatMillis(50)
                        .electionMillis(500)
                        .build())
                .store(
                    StoreSpecBuilder.builder()
                        .quota("400Mi")
                        .compaction(new CompactionSpec("1h"))
                        .build())
                .pod(spec.pod())
                .update(UpdateSpecBuilder.builder().type(UpdateSpec.Type.ON_DELETE).build())
                .leadership(new LeadershipSpec(List.of("b"), null))
                .tls(TlsSpec.STANDARD)
                .auth(
                    new AuthSpec(
                        null,
                        List.of(
                            UserSpecBuilder.builder()
                                .name("app")
                                .login(UserSpec.Login.PASSWORD)
                                .permissions(
                                    List.of(
                                        UserSpecPermissionSpecBuilder.builder()
                                            .prefix("app/")
                                            .build()))
                                .build())))
                .paused(true)
                .build());
    assertThat(Serialization.asJson(spec.pod()))
        .isEqualTo(
            "{\"resources\":{\"requests\":{\"cpu\":\"1\",\"memory\":\"256Mi\"},"
                + "\"limits\":{\"memory\":\"512Mi\"}}}");
  }

  @Test
  void anActWithoutSettingsIsAnAct() {
    StoreTask task =
        Serialization.unmarshal(
            """
            apiVersion: coxswain.dev/v1alpha1
            kind: StoreTask
            metadata: {name: move}
            spec: {cluster: config, moveLeader: {}}
            """,
            StoreTask.class);
    assertThat(task.getSpec()).isEqualTo(StoreTaskSpec.moveLeader("config", null));
    assertThat(task.getSpec().wantedDeadline()).hasMinutes(10);
    assertThat(Serialization.asJson(task.getSpec()))
        .isEqualTo("{\"cluster\":\"config\",\"moveLeader\":{}}");
  }
}
