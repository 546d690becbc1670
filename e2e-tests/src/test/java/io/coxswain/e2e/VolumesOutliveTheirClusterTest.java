package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@EndToEnd("Deleting a StoreCluster keeps its PVCs, and a new one can adopt them.")
class VolumesOutliveTheirClusterTest {
  private static final String NAME = "gone";
  private static final Pattern COMMAND = Pattern.compile("kubectl \\S+ \\S+ patch .*?}}}'");
  private static final String SPEC = "replicas: 3\nstorage: {size: 1Gi}";

  @Test
  void onlyVolumesStayAndTheirDataComeBack() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store = StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, NAME, SPEC)) {
      StoreClusterStatus before = store.awaitSettled(3);
      store.etcdctl("put", "written", "before").ok();
      assertThat(objects(kubernetes)).contains("StatefulSet gone", "Pod gone-0");
      store.resource().delete();
      Await.until(
          "the end of everything but the volume",
          StoreUnderTest.PATIENCE,
          () -> objects(kubernetes),
          List::isEmpty);
      assertThat(store.volumes()).containsExactly("data-gone-0", "data-gone-1", "data-gone-2");

      store.createAgain(SPEC);
      StoreClusterStatus asks =
          store.await("a question about the volumes", status -> question(status).isPresent());
      assertThat(objects(kubernetes)).doesNotContain("StatefulSet gone");

      TestBed.type(question(asks).orElseThrow());
      StoreClusterStatus after = store.awaitSettled(3);
      assertThat(after.clusterId()).isEqualTo(before.clusterId());
      assertThat(memberIds(after)).isEqualTo(memberIds(before));
      assertThat(store.etcdctl("get", "written", "--print-value-only").ok().strip())
          .isEqualTo("before");
    }
  }

  @Test
  void aTlsClusterComesBackWithItsCaAndWithoutPlaintext() {
    String spec = "replicas: 1\ntls: {}\nstorage: {size: 1Gi, adoptExisting: true}";
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store = StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, NAME, spec)) {
      store.awaitSettled(1);
      var secret =
          kubernetes.secrets().inNamespace(TestBed.NAMESPACE).withName(NAME + "-client-tls");
      Map<String, String> before = secret.get().getData();
      store.resource().delete();
      Await.until(
          "the end of everything but the Secrets",
          StoreUnderTest.PATIENCE,
          () -> objects(kubernetes),
          left -> left.stream().allMatch(object -> object.startsWith("Secret ")));

      store.createAgain(spec);
      store.await("the adopted member", status -> StoreUnderTest.is(status, "Available", "True"));
      assertThat(store.pod(NAME + "-0").getMetadata().getAnnotations())
          .containsEntry("coxswain.dev/transport", "TLS");
      assertThat(secret.get().getData()).isEqualTo(before);
    }
  }

  /// The command by which the condition says that the data are taken over.
  private static Optional<String> question(StoreClusterStatus status) {
    return StoreUnderTest.condition(status, "VolumesReady")
        .filter(condition -> condition.reason().equals("ForeignVolume"))
        .map(condition -> COMMAND.matcher(condition.message()))
        .filter(Matcher::find)
        .map(Matcher::group);
  }

  private static List<String> memberIds(StoreClusterStatus status) {
    return Objects.requireNonNullElse(status.members(), List.<MemberStatus>of()).stream()
        .map(member -> member.name() + " " + member.memberId())
        .toList();
  }

  /// Everything that the operator makes for a cluster, and what Kubernetes makes of that, except volumes.
  private static List<String> objects(KubernetesClient kubernetes) {
    String in = TestBed.NAMESPACE;
    return Stream.of(
            kubernetes.apps().statefulSets().inNamespace(in).list().getItems(),
            kubernetes.pods().inNamespace(in).list().getItems(),
            kubernetes.services().inNamespace(in).list().getItems(),
            kubernetes.discovery().v1().endpointSlices().inNamespace(in).list().getItems(),
            kubernetes.configMaps().inNamespace(in).list().getItems(),
            kubernetes.secrets().inNamespace(in).list().getItems(),
            kubernetes.serviceAccounts().inNamespace(in).list().getItems(),
            kubernetes.policy().v1().podDisruptionBudget().inNamespace(in).list().getItems(),
            kubernetes.apps().controllerRevisions().inNamespace(in).list().getItems())
        .flatMap(VolumesOutliveTheirClusterTest::ours)
        .map(object -> object.getKind() + " " + object.getMetadata().getName())
        .toList();
  }

  private static Stream<? extends HasMetadata> ours(List<? extends HasMetadata> objects) {
    return objects.stream()
        .filter(object -> {
          String name = object.getMetadata().getName();
          return name.equals(NAME)
              || name.startsWith(NAME + "-")
              || name.startsWith("data-" + NAME + "-");
        });
  }
}
