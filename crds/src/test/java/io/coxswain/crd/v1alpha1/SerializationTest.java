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
            new StoreClusterSpec(
                5,
                "0.1.0",
                new ImageSpec(
                    "example.org/store",
                    "7",
                    null,
                    ImageSpec.PullPolicy.ALWAYS,
                    List.of(new ImageSpec.SecretName("registry"))),
                new StorageSpec("1Gi", "fast", null, null),
                new TimingSpec(TimingSpec.Mode.FIXED, 50, 500, null, null, null),
                new StoreSpec("400Mi", new CompactionSpec("1h")),
                spec.pod(),
                new UpdateSpec(UpdateSpec.Type.ON_DELETE, null, null),
                null,
                new LeadershipSpec(List.of("b"), null),
                null,
                TlsSpec.STANDARD,
                new AuthSpec(
                    null,
                    List.of(
                        new UserSpec(
                            "app",
                            UserSpec.Login.PASSWORD,
                            null,
                            List.of(new UserSpec.PermissionSpec("app/", null, null))))),
                true,
                null,
                null,
                null));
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
    assertThat(task.getSpec())
        .isEqualTo(
            new StoreTaskSpec(
                "config", new StoreTaskSpec.MoveLeader(null), null, null, null, null, null, null));
    assertThat(task.getSpec().wantedDeadline()).hasMinutes(10);
    assertThat(Serialization.asJson(task.getSpec()))
        .isEqualTo("{\"cluster\":\"config\",\"moveLeader\":{}}");
  }
}
