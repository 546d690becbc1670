package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.apiserver.RecordingApiServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RbacPermissionsTest {
  private static final Optional<RbacPermissions.Lease> LEASE =
      Optional.of(new RbacPermissions.Lease("operators", "coxswain-operator"));

  @Test
  void everyMissingRightIsNamedAsKubectlWould() throws IOException {
    try (RecordingApiServer server = new RecordingApiServer();
        KubernetesClient client = server.client()) {
      RbacPermissions rights = new RbacPermissions(client, Set.of("team-a", "team-b"), LEASE);
      assertThat(rights.findMissing()).isEmpty();
      server.refuse("watch apps/statefulsets", "no");
      server.refuse("update coordination.k8s.io/leases", "no");
      assertThat(rights.findMissing())
          .containsExactly(
              "watch statefulsets.apps in namespace team-a",
              "watch statefulsets.apps in namespace team-b",
              "update leases.coordination.k8s.io in namespace operators");
    }
  }

  @Test
  void anOperatorOfAllNamespacesNeedsThemInAll() throws IOException {
    try (RecordingApiServer server = new RecordingApiServer();
        KubernetesClient client = server.client()) {
      server.refuse("list /pods", "no");
      assertThat(new RbacPermissions(client, Set.of(), Optional.empty()).findMissing())
          .containsExactly("list pods in all namespaces");
    }
  }
}
