package io.coxswain.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.chart.Chart;
import io.coxswain.operator.controller.RbacPermissions;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderElectionTest {
  private static final String NAMESPACE = "operators";

  /// Else the second one would stand by for ever, whatever namespaces it is to serve.
  @Test
  void twoReleasesInOneNamespaceHaveALeaseEach() {
    assertThat(lease("red")).isNotEqualTo(lease("blue"));
    for (String release : List.of("red", "blue")) {
      assertThat(Chart.ofRelease(release, Role.class))
          .flatExtracting(Role::getRules)
          .filteredOn(rule -> rule.getResources().contains("leases"))
          .flatExtracting(rule -> rule.getResourceNames())
          .containsExactly(lease(release).name());
    }
  }

  /// What the operator makes of the chart's environment.
  private static RbacPermissions.Lease lease(String release) {
    Map<String, String> environment = new HashMap<>(Map.of("POD_NAMESPACE", NAMESPACE));
    Chart.ofRelease(release, Deployment.class)
        .getFirst()
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .getFirst()
        .getEnv()
        .stream()
        .filter(variable -> variable.getValue() != null)
        .forEach((EnvVar variable) -> environment.put(variable.getName(), variable.getValue()));
    return OperatorSettings.from(environment).lease().orElseThrow();
  }

  @Test
  void aStandbyIsToldFromTheOneThatWorks() {
    try (OperatorMetrics metrics = new OperatorMetrics("1.2.3")) {
      LeaderElection election =
          new LeaderElection(
              Optional.of(new RbacPermissions.Lease(NAMESPACE, "red")), "operator-0", metrics);
      LeaderCallbacks callbacks =
          ConfigurationService.newOverriddenConfigurationService(election::configure)
              .getLeaderElectionConfiguration()
              .flatMap(LeaderElectionConfiguration::getLeaderCallbacks)
              .orElseThrow();
      callbacks.onNewLeader("operator-1");
      assertThat(metrics.scrape()).contains("coxswain_operator_leader 0");
      callbacks.onNewLeader("operator-0");
      callbacks.onStartLeading();
      assertThat(metrics.scrape()).contains("coxswain_operator_leader 1");
    }
  }
}
