package io.coxswain.operator.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.TaskView;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What stands in a StoreTask that no schema has checked.
class StoreTaskReaderTest {
  private static TaskView read(String specAndStatus) {
    return StoreTaskReader.view(
        Serialization.unmarshal(
            """
            apiVersion: coxswain.dev/v1alpha1
            kind: StoreTask
            metadata: {name: odd, namespace: demo, uid: u, creationTimestamp: "2026-01-01T00:00:00Z"}
            %s
            """
                .formatted(specAndStatus),
            UntypedStoreTask.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spec:                                                          | spec.cluster is missing
          spec: restart everything                                       | spec.cluster is missing
          spec: {cluster: ../pods, moveLeader: {}}                       | spec.cluster is "../pods"
          spec: {cluster: config}                                        | set exactly one
          spec: {cluster: config, moveLeader: {}, restart: {}}           | set exactly one
          spec: {cluster: config, restart: {members: []}}                | but must be a longer list
          spec: {cluster: config, moveLeader: config-1}                  | but must be an object
          spec: {cluster: config, moveLeader: {to: 1}}                   | but must be a string
          spec: {cluster: config, moveLeader: {}, deadlineSeconds: soon} | a whole number
          """)
  void whatIsWrongIsSaid(String yaml, String complaint) {
    assertThat(read(yaml).problems()).singleElement().asString().contains(complaint);
  }

  /// Whoever has changed it has also changed what was done already.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          status: {phase: Running}                        | status.begun is missing
          status: {phase: Paused}                         | status.phase is "Paused"
          status: {phase: Running, begun: {term: second}} | status.begun.term
          """)
  void nothingIsDoneForATaskWhoseStatusMakesNoSense(String status, String complaint) {
    assertThat(read("spec: {cluster: config, moveLeader: {}}\n" + status).problems())
        .anySatisfy(problem -> assertThat(problem).contains(complaint));
  }

  @Test
  void aSoundOneIsReadAsItStandsThere() {
    TaskView task =
        read(
            """
            spec: {cluster: config, moveLeader: {to: config-1}, deadlineSeconds: 60, later: 1}
            status: {phase: Running, begun: {at: "2026-01-01T00:00:01Z", memberId: a1, term: 7}}
            """);
    assertThat(task.problems()).isEmpty();
    assertThat(task.targets(new ClusterNames("demo", "config"))).isTrue();
    assertThat(task.targets(new ClusterNames("other", "config"))).isFalse();
    assertThat(task.deadline()).isEqualTo("2026-01-01T00:01:00Z");
    assertThat(task.status().phase()).isEqualTo(Phase.RUNNING);
  }

  @Test
  void theRepeatAnnotationIsRead() {
    UntypedStoreTask task =
        Serialization.unmarshal(
            "metadata: {name: a, annotations: {coxswain.dev/repeat: '2'}}", UntypedStoreTask.class);
    assertThat(StoreTaskReader.view(task).repeat()).isEqualTo("2");
    assertThat(read("spec:").repeat()).isEmpty();
  }
}
