package io.coxswain.operator.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.OperationStatusBuilder;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.view.ClusterNames;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever stands in a status, the operator can go on from it.
class StatusCheckTest {
  private static final JsonMapper JSON = new JsonMapper();
  private static final ClusterNames NAMES = new ClusterNames("demo", "config");

  @Test
  void whatTheOperatorWritesIsReadAsItIs() {
    ModelCluster cluster = ModelCluster.atRest(3);
    ModelWorld world = new ModelWorld(cluster);
    cluster.replicas = 5;
    cluster.unschedulable.add("config-3");
    boolean failed = false;
    for (int i = 0; i < 2000 && !failed; i++) {
      world.run(1);
      assertThat(read(JSON.valueToTree(cluster.status))).isEqualTo(cluster.status);
      OperationStatus operation = cluster.status.operation();
      failed = operation != null && operation.failedJoins() != null;
    }
    assertThat(failed).as("a join has failed, so that every part was there once").isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type':'Upgrade','member':'config-3','step':'Roll','startedAt':'2026-01-01T00:00:00Z'}",
        "{'type':'AddMember','member':'config-3','step':'Start','startedAt':'yesterday'}",
        "{'type':'AddMember','member':'config-3','step':'Start'}",
        "{'type':'AddMember','member':'config-3','step':'Start','startedAt':'+1000000000-12-31T23:59:59Z'}",
        "{'type':'AddMember','member':'other-3','step':'Start','startedAt':'2026-01-01T00:00:00Z'}",
        "{'type':'AddMember'}",
        "{}",
        "[]",
        "7"
      })
  void anOperationThatNobodyCanGoOnWithIsDropped(String operation) {
    StoreClusterStatus status =
        read("{'observedGeneration':3,'operation':%s}".formatted(operation));
    assertThat(status.operation()).isNull();
    assertThat(status.observedGeneration()).as("so that it is written anew").isNull();
  }

  @Test
  void aHalfOfAnOperationIsDroppedWithoutTheRest() {
    OperationStatus operation =
        read("""
        {'operation':{'type':'AddMember','member':'config-3','step':'Pause',
         'startedAt':'2026-01-01T00:00:00Z','attempts':99999999999,'leaving':{'volumeUid':'u'},
         'failedJoins':{'count':1,'retryAt':'soon','why':'no image'}}}
        """)
            .operation();
    assertThat(operation)
        .isEqualTo(
            OperationStatusBuilder.builder()
                .type(OperationStatus.Type.ADD_MEMBER)
                .member("config-3")
                .step("Pause")
                .startedAt("2026-01-01T00:00:00Z")
                .attempts(0)
                .build());
  }

  @Test
  void membersWithoutANameOfOursAreDropped() {
    String sound = "'phase':'Running','since':'2026-01-01T00:00:00Z'";
    List<MemberStatus> members =
        Objects.requireNonNull(
            read("{'members':[{%1$s},{'name':'db-1',%1$s},{'name':'config-1',%1$s},{'name':'config-2'}]}"
                    .formatted(sound))
                .members());
    assertThat(members).extracting(MemberStatus::name).containsExactly("config-1");
  }

  @Test
  void otherPartsThatMakeNoSenseAreDropped() {
    StoreClusterStatus status =
        read(
            """
            {'clusterId':'none','votingMembers':-1,'learners':1e12,'genesis':['config-0','x'],
             'conditions':[{'type':'Available','status':'True'}],'leader':{'name':'config-0'},
             'version':{'target':'1.0.0'},'timing':{'epoch':'first'},'bootstrapped':true}
            """);
    assertThat(status).isEqualTo(read("{'bootstrapped':true,'conditions':[],'timing':{}}"));
  }

  private static StoreClusterStatus read(String json) {
    try {
      return read(JSON.readTree(json.replace('\'', '"')));
    } catch (JsonProcessingException broken) {
      throw new IllegalArgumentException(json, broken);
    }
  }

  private static StoreClusterStatus read(JsonNode json) {
    return StoreClusterReader.parseStatus(NAMES, json).status();
  }
}
