package io.coxswain.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartTest {
  private static final Map<String, ?> DEFAULTS = Map.of();
  private static final Map<String, ?> EVERYWHERE = Map.of("watchNamespaces[0]", "*");

  @Test
  void isWithoutFault() {
    LintResult lint = new Helm(Chart.DIRECTORY).lint().strict().call();
    assertThat(lint.isFailed()).as(() -> String.join("\n", lint.getMessages())).isFalse();
  }

  @Test
  void servesItsOwnNamespaceUnlessToldOtherwise() {
    assertThat(Chart.all(ClusterRole.class, DEFAULTS))
        .extracting(role -> role.getMetadata().getName())
        .containsExactly("coxswain-%s-nodes".formatted(Chart.NAMESPACE));
    assertThat(Chart.all(Role.class, DEFAULTS))
        .extracting(role -> role.getMetadata().getNamespace())
        .containsOnly(Chart.NAMESPACE);
    assertThat(environment(DEFAULTS, "COXSWAIN_WATCH_NAMESPACES")).contains(Chart.NAMESPACE);
  }

  @Test
  void servesSeveralNamespacesWithARoleInEach() {
    Map<String, ?> values =
        Map.of("watchNamespaces[0]", "red", "watchNamespaces[1]", "blue", "rbac.nodes", false);
    assertThat(Chart.all(ClusterRole.class, values)).isEmpty();
    assertThat(Chart.all(Role.class, values))
        .extracting(role -> role.getMetadata().getNamespace())
        .containsExactlyInAnyOrder("red", "blue", Chart.NAMESPACE);
    assertThat(environment(values, "COXSWAIN_WATCH_NAMESPACES")).contains("red,blue");
  }

  @Test
  void servesEveryNamespaceWithAClusterRole() {
    assertThat(Chart.all(ClusterRole.class, EVERYWHERE))
        .filteredOn(role -> role.getMetadata().getName().equals("coxswain"))
        .hasSize(1);
    assertThat(environment(EVERYWHERE, "COXSWAIN_WATCH_NAMESPACES")).contains("");
  }

  /// Kubernetes adds the rules of such roles to `admin`, `edit` and `view`.
  @ParameterizedTest
  @CsvSource({"admin, create", "edit, create", "view, get"})
  void whoeverHasRightsInANamespaceHasThemOverItsStoreClustersAndTasks(String role, String verb) {
    assertThat(Chart.all(ClusterRole.class, EVERYWHERE))
        .filteredOn(given ->
            given
                .getMetadata()
                .getLabels()
                .containsKey("rbac.authorization.k8s.io/aggregate-to-" + role))
        .singleElement()
        .extracting(given -> given.getRules().getFirst())
        .satisfies(rule -> {
          assertThat(rule.getResources()).contains("storeclusters", "storetasks");
          assertThat(rule.getVerbs()).contains(verb);
        });
  }

  @Test
  void handsOutNoWildcards() {
    Stream.concat(
            Chart.all(Role.class, EVERYWHERE).stream().map(Role::getRules),
            Chart.all(ClusterRole.class, EVERYWHERE).stream().map(ClusterRole::getRules))
        .flatMap(List::stream)
        .forEach(ChartTest::isModest);
  }

  private static void isModest(PolicyRule rule) {
    assertThat(rule.getVerbs()).doesNotContain("*", "escalate", "bind", "impersonate");
    assertThat(rule.getResources()).doesNotContain("*");
    if (rule.getResources().contains("secrets")) {
      assertThat(rule.getVerbs())
          .as("only those whose names it knows")
          .doesNotContain("list", "watch");
    }
    if (rule.getResources().contains("nodes")) {
      assertThat(rule.getVerbs()).containsExactlyInAnyOrder("list", "watch");
    }
    assertThat(rule.getApiGroups()).doesNotContain("*");
  }

  @Test
  void whoeverWantsNoTlsGivesNoRightToSecrets() {
    assertThat(
            Chart.all(ClusterRole.class, Map.of("watchNamespaces[0]", "*", "rbac.secrets", false))
                .stream()
                .flatMap(role -> role.getRules().stream())
                .flatMap(rule -> rule.getResources().stream()))
        .contains("serviceaccounts")
        .doesNotContain("secrets");
  }

  @Test
  void theOperatorsPodIsRestricted() {
    PodSpec pod = pod(DEFAULTS);
    assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
    assertThat(pod.getSecurityContext().getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
    Container operator = pod.getContainers().getFirst();
    assertThat(operator.getSecurityContext().getAllowPrivilegeEscalation()).isFalse();
    assertThat(operator.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
    assertThat(operator.getSecurityContext().getCapabilities().getDrop()).containsExactly("ALL");
  }

  @Test
  void leavesTheDefaultIdsToAPlatformThatAssignsThem() {
    assertThat(pod(DEFAULTS).getSecurityContext().getRunAsUser()).isEqualTo(65532);
    Map<String, ?> values = Map.of("userIds", "platform", "podSecurityContext.fsGroup", 7);
    assertThat(pod(values).getSecurityContext())
        .extracting("runAsUser", "runAsGroup", "fsGroup", "runAsNonRoot")
        .containsExactly(null, null, 7L, true);
    assertThat(environment(values, "COXSWAIN_USER_IDS")).contains("platform");
  }

  /// `kubectl drain` refuses a pod with an `emptyDir`.
  @Test
  void theOperatorsPodHasNoVolume() {
    assertThat(pod(DEFAULTS).getVolumes()).isEmpty();
  }

  /// This Helm library cannot render CRDs, so `deploy/release.d/test` checks the value's effect on them.
  @ParameterizedTest
  @CsvSource({"true", "false"})
  void crdsInstallChangesNoOtherObject(boolean install) {
    assertThat(Chart.textWithoutCrds(Map.of("crds.install", install)))
        .isEqualTo(Chart.textWithoutCrds(DEFAULTS));
  }

  @Test
  void takesTheImagesOfItsOwnVersion() {
    String version = version();
    assertThat(pod(DEFAULTS).getContainers().getFirst().getImage())
        .isEqualTo("coxswain/operator:" + version);
    assertThat(environment(DEFAULTS, "COXSWAIN_STORE_IMAGE")).contains("coxswain/store-node");
    assertThat(environment(DEFAULTS, "COXSWAIN_STORE_VERSION")).contains(version);
  }

  @Test
  void namesPullSecretsForAllStoreClusters() {
    Map<String, ?> values =
        Map.of("storeImage.pullSecrets[0]", "red", "storeImage.pullSecrets[1]", "blue");
    assertThat(environment(values, "COXSWAIN_STORE_PULL_SECRETS")).contains("red,blue");
  }

  @Test
  void theChartsVersionIsTheProjects() {
    assertThat(version()).isEqualTo(System.getProperty("coxswain.version"));
  }

  /// Helm refuses to install what another release owns, also one that was uninstalled and left it behind.
  @Test
  void noReleaseOwnsTheDefinitionsSoTheNextOneAnywhereCanBeInstalled() {
    assertThat(Chart.all(CustomResourceDefinition.class, DEFAULTS))
        .hasSize(3)
        .allSatisfy(definition ->
            assertThat(definition.getMetadata().getAnnotations())
                .containsEntry("helm.sh/resource-policy", "keep"));
    assertThat(Chart.owned("red", EVERYWHERE))
        .isNotEmpty()
        .noneMatch(CustomResourceDefinition.class::isInstance);
  }

  @Test
  void releasesOfTheSameNameInTwoNamespacesShareNothing() {
    assertThat(names("red")).isNotEmpty().doesNotContainAnyElementsOf(names("blue"));
  }

  private static List<String> names(String namespace) {
    return Chart.owned(namespace, DEFAULTS).stream()
        .map(object ->
            "%s %s/%s"
                .formatted(
                    object.getKind(),
                    object.getMetadata().getNamespace(),
                    object.getMetadata().getName()))
        .toList();
  }

  @Test
  void leavesRightsToOthersOnRequest() {
    assertThat(Chart.objects(Map.of("rbac.create", false, "serviceAccount.create", false)))
        .extracting(HasMetadata::getKind)
        .containsExactly(
            "CustomResourceDefinition",
            "CustomResourceDefinition",
            "CustomResourceDefinition",
            "Deployment");
  }

  @ParameterizedTest(name = "{0}={1}")
  @CsvSource({
    "replica, 2, replica",
    "replicas, 9, replicas",
    "image.pullPolicy, Sometimes, pullPolicy",
    "storeImage.repository, '', repository",
    "rbac.remove, true, remove",
    "watchNamespaces[0], Not_A_Namespace, watchNamespaces",
    "resources, plenty, resources",
    "userIds, random, userIds",
    "logFormat, logfmt, logFormat",
    "watchNamespaces, not-a-list, watchNamespaces"
  })
  void refusesValuesItDoesNotKnow(String name, String value, String named) {
    assertThatThrownBy(() -> Chart.text(Map.of(name, value))).hasMessageContaining(named);
  }

  private static String version() {
    return Optional.ofNullable(
            Chart.one(Deployment.class, DEFAULTS)
                .getMetadata()
                .getLabels()
                .get("app.kubernetes.io/version"))
        .orElseThrow();
  }

  private static PodSpec pod(Map<String, ?> values) {
    return Chart.one(Deployment.class, values).getSpec().getTemplate().getSpec();
  }

  private static Optional<String> environment(Map<String, ?> values, String variable) {
    return pod(values).getContainers().getFirst().getEnv().stream()
        .filter(entry -> entry.getName().equals(variable))
        .map(EnvVar::getValue)
        .findFirst();
  }
}
