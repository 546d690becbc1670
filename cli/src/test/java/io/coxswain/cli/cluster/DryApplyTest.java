package io.coxswain.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

class DryApplyTest {
  private static ObjectNode cluster(String spec) {
    return DryApply.parse("file", "kind: StoreCluster\nspec: " + spec).getFirst();
  }

  @Test
  void onlyWhatWasAppliedBeforeIsRemoved() {
    ObjectNode applied = cluster("{tls: {}, storage: {size: 1Gi, storageClassName: fast}}");

    ObjectNode patch = DryApply.buildMergePatch(applied, cluster("{storage: {size: 2Gi}}"));

    assertThat(patch)
        .isEqualTo(cluster("{tls: null, storage: {size: 2Gi, storageClassName: null}}"));
  }

  @Test
  void otherDocumentsArePassedOver() {
    String file = "# ours\r\n---\r\nkind: Secret\r\n--- # next\r\nkind: StoreCluster\r\n---\r\n";
    assertThat(DryApply.parse("file", file)).hasSize(1);
  }

  @Test
  void whatIsNoYamlIsRefused() {
    assertThatThrownBy(() -> DryApply.parse("new.yaml", "kind: [StoreCluster"))
        .isInstanceOf(UserError.class)
        .hasMessageStartingWith("new.yaml is not valid YAML");
  }
}
