package io.coxswain.operator.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceAccountsTest {
  private static ServiceAccount with(String... pullSecrets) {
    PlanSettings usual = ModelWorld.SETTINGS;
    PlanSettings settings =
        new PlanSettings(
            usual.storeImage(),
            usual.storeVersion(),
            List.of(pullSecrets),
            usual.joinDeadline(),
            usual.replacementPause(),
            usual.operatorNamespace());
    return ServiceAccounts.forMembers(ModelViews.of(ModelCluster.applied(3)), settings);
  }

  /// Kubernetes gives them to every pod that names none itself, so no template changes and nobody restarts.
  @Test
  void allMembersHaveTheAdministratorsPullSecrets() {
    assertThat(with("registry").getImagePullSecrets())
        .extracting(LocalObjectReference::getName)
        .containsExactly("registry");
  }

  @Test
  void thePullSecretsOfOthersStayInTheirPlace() {
    ServiceAccount present = with("registry");
    present.getImagePullSecrets().addFirst(new LocalObjectReference("dockercfg"));
    present.getMetadata().setResourceVersion("7");
    assertThat(ServiceAccounts.withExistingPullSecrets(with("registry"), present))
        .isEqualTo(present);
    assertThat(
            ServiceAccounts.withExistingPullSecrets(with("mirror"), present).getImagePullSecrets())
        .extracting(LocalObjectReference::getName)
        .containsExactly("dockercfg", "mirror");
  }
}
