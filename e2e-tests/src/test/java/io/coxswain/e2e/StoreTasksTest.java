package io.coxswain.e2e;

import static io.coxswain.e2e.Tasks.carryOut;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.crd.v1alpha1.Messages;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@EndToEnd("A StoreTask runs once, and an impossible one is rejected with the reason.")
class StoreTasksTest {
  private static final String CLUSTER = "asked";

  private final KubernetesClient kubernetes = TestBed.connect();

  @AfterEach
  void clean() {
    kubernetes.resources(StoreTask.class).inNamespace(TestBed.NAMESPACE).delete();
    kubernetes.close();
  }

  private Resource<StoreTask> task(String name, String spec) {
    return Tasks.of(kubernetes, TestBed.NAMESPACE, name, spec);
  }

  @Test
  void whatIsAskedForIsDone() {
    try (StoreUnderTest store =
        StoreUnderTest.create(
            kubernetes, TestBed.NAMESPACE, CLUSTER, "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      for (String act :
          new String[] {
            "moveLeader: {to: asked-1}",
            "restart: {members: [asked-2]}",
            "replaceMember: {member: asked-0}"
          }) {
        String name = act.substring(0, act.indexOf(':')).toLowerCase(Locale.ROOT);
        StoreTaskStatus status = carryOut(task(name, "cluster: asked, " + act));
        assertThat(status.phase()).as("%s: %s", act, status.message()).isEqualTo(Phase.SUCCEEDED);
      }
      store.awaitSettled(3);
      aRecreatedTaskDeletesNoVolume(store);
    }
  }

  /// Velero and GitOps tools recreate a task without its status.
  private void aRecreatedTaskDeletesNoVolume(StoreUnderTest store) {
    List<String> claims = store.claimUids();
    TestBed.type("kubectl delete storetask replacemember");

    StoreTaskStatus status =
        carryOut(task("replacemember", "cluster: asked, replaceMember: {member: asked-0}"));

    assertThat(status.phase()).as(status.message()).isEqualTo(Phase.REJECTED);
    assertThat(status.message()).contains(ClusterNames.REPEAT_ANNOTATION);
    assertThat(store.claimUids()).isEqualTo(claims);
  }

  @Test
  void whatCannotBeIsRefused() {
    StoreTaskStatus answer = carryOut(task("lost", "cluster: nobody, restart: {}"));
    assertThat(answer.phase()).isEqualTo(Phase.REJECTED);
    assertThat(answer.message()).contains("there is no StoreCluster nobody");
    assertThatThrownBy(() -> task("none", "cluster: asked").create())
        .hasMessageContaining(Messages.TASK_ACT);
    assertThatThrownBy(() -> task("two", "cluster: asked, restart: {}, moveLeader: {}").create())
        .hasMessageContaining(Messages.TASK_ACT);
    PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
    assertThatThrownBy(() ->
            task("lost", "cluster: nobody, restart: {}")
                .patch(merge, "{\"spec\":{\"cluster\":\"asked\"}}"))
        .hasMessageContaining(Messages.TASK_FIXED);
  }
}
