package io.coxswain.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceAccountsTest {
  /// Kubernetes gives them to every pod that names none itself, so no template changes and nobody restarts.
  @Test
  void allMembersHaveTheAdministratorsPullSecrets() {
    PlanSettings usual = ModelWorld.SETTINGS;
    PlanSettings settings =
        new PlanSettings(
            usual.storeImage(),
            usual.storeVersion(),
            List.of("registry"),
            usual.joinDeadline(),
            usual.replacementPause(),
            usual.operatorNamespace());
    assertThat(
            ServiceAccounts.store(ModelViews.of(ModelCluster.applied(3)), settings)
                .getImagePullSecrets())
        .extracting(LocalObjectReference::getName)
        .containsExactly("registry");
  }
}
