package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.crd.v1alpha1.Messages;
import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every rule of the schema, on a real API server, which alone knows what CEL makes of them. Creations and
/// changes are tried as dry runs; the clusters that changes are tried on are paused, so none has members.
@EndToEnd("The API server rejects invalid resources with the right messages.")
class BadResourcesAreRefusedTest {
  /// The API server's own words where the schema needs none of ours.
  private static final String SCHEMA = "Invalid value";

  private static final String ENUM = "Unsupported value";
  private static final String REQUIRED = "Required value";

  private static final String FULL =
      """
      replicas: 1
      version: 1.0.0
      image: {tag: 1.0.0}
      storage: {size: 2Gi, storageClassName: local}
      timing: {mode: Fixed, heartbeatMillis: 100, electionMillis: 1000}
      store: {quota: 500Mi}
      pod: {resources: {requests: {cpu: 100m}}}
      import: {endpoints: ['http://etcd']}
      paused: true
      """;
  private static final String BARE =
      """
      replicas: 1
      storage: {size: 2Gi}
      paused: true
      """;
  private static final PatchContext DRY_MERGE =
      new PatchContext.Builder()
          .withPatchType(PatchType.JSON_MERGE)
          .withDryRun(List.of("All"))
          .build();

  private static KubernetesClient kubernetes;
  private static StoreUnderTest full;
  private static StoreUnderTest bare;

  /// @param body a spec as YAML, or a change of one as JSON
  /// @param refusal what the refusal says; empty: it is accepted
  record Row(String title, String body, String refusal) {
    @Override
    public String toString() {
      return title + (refusal.isEmpty() ? " is accepted" : " is refused");
    }
  }

  @BeforeAll
  static void create() {
    kubernetes = TestBed.connect();
    full = StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, "full", FULL);
    bare = StoreUnderTest.create(kubernetes, TestBed.NAMESPACE, "bare", BARE);
  }

  @AfterAll
  static void delete() {
    full.close();
    bare.close();
    kubernetes.close();
  }

  static Stream<Row> specs() {
    return Stream.of(
        accepted("the least", "storage: {size: 1Gi}"),
        accepted("everything", FULL),
        accepted("one member", "replicas: 1\nstorage: {size: 1Gi}"),
        accepted("nine members", "replicas: 9\nstorage: {size: 1Gi}"),
        refused("two members", "replicas: 2\nstorage: {size: 1Gi}", Messages.REPLICAS_ODD),
        refused("four members", "replicas: 4\nstorage: {size: 1Gi}", Messages.REPLICAS_ODD),
        accepted("TLS", "storage: {size: 1Gi}\ntls: {}"),
        accepted(
            "TLS under other names",
            "storage: {size: 1Gi}\ntls: {hosts: [store.example.org, '*.example.org', 10.1.2.3]}"),
        refused(
            "TLS under an address that is none",
            "storage: {size: 1Gi}\ntls: {hosts: [10.1.2.300]}",
            SCHEMA),
        accepted("no members", "replicas: 0\nstorage: {size: 1Gi}"),
        refused("fewer members than none", "replicas: -1\nstorage: {size: 1Gi}", SCHEMA),
        refused("eleven members", "replicas: 11\nstorage: {size: 1Gi}", SCHEMA),
        refused("no storage", "replicas: 3", REQUIRED),
        refused("storage without a size", "storage: {storageClassName: local}", REQUIRED),
        refused("storage of no size", "storage: {size: 0Gi}", Messages.STORAGE_SIZE),
        refused("storage of an empty size", "storage: {size: ''}", Messages.STORAGE_SIZE),
        refused("storage of a size in words", "storage: {size: 1 GB}", Messages.STORAGE_SIZE),
        accepted("storage of a broken size", "storage: {size: 1.5Gi}"),
        accepted("storage of a size in bytes", "storage: {size: '1e9'}"),
        accepted("sizes as numbers", "storage: {size: 2147483648}\nstore: {quota: 1073741824}"),
        refused("storage of a size below none", "storage: {size: -1}", Messages.STORAGE_SIZE),
        refused(
            "a quota as a number that is too large",
            "storage: {size: 2147483648}\nstore: {quota: 1073741825}",
            Messages.QUOTA_TOO_LARGE),
        refused("a version that is none", "storage: {size: 1Gi}\nversion: latest", SCHEMA),
        accepted("an empty version", "storage: {size: 1Gi}\nversion: ''"),
        refused(
            "an image by tag and digest",
            "storage: {size: 1Gi}\nimage: {tag: a, digest: 'sha256:%s'}".formatted("0".repeat(64)),
            Messages.IMAGE_TAG_OR_DIGEST),
        accepted(
            "an image by digest",
            "storage: {size: 1Gi}\nimage: {digest: 'sha256:%s'}".formatted("0".repeat(64))),
        refused("a digest that is none", "storage: {size: 1Gi}\nimage: {digest: abc}", SCHEMA),
        refused(
            "a pull policy that is none", "storage: {size: 1Gi}\nimage: {pullPolicy: Often}", ENUM),
        refused("a mode that is none", "storage: {size: 1Gi}\ntiming: {mode: Manual}", ENUM),
        accepted("an empty timing", "storage: {size: 1Gi}\ntiming: {}"),
        refused("Fixed without numbers", timing("mode: Fixed"), Messages.FIXED_NEEDS_BOTH),
        refused(
            "Fixed with one number",
            timing("mode: Fixed, heartbeatMillis: 100"),
            Messages.FIXED_NEEDS_BOTH),
        accepted(
            "Fixed with both numbers",
            timing("mode: Fixed, heartbeatMillis: 100, electionMillis: 500")),
        refused(
            "an election timeout too close to the heartbeat",
            timing("mode: Fixed, heartbeatMillis: 100, electionMillis: 499"),
            Messages.ELECTION_PROPORTION),
        refused(
            "Auto with the numbers of Fixed",
            timing("mode: Auto, heartbeatMillis: 100, electionMillis: 1000"),
            Messages.FIXED_ONLY),
        refused(
            "no mode with the numbers of Fixed",
            timing("heartbeatMillis: 100"),
            Messages.FIXED_ONLY),
        refused(
            "Observe with a number of Fixed",
            timing("mode: Observe, electionMillis: 1000"),
            Messages.FIXED_ONLY),
        refused(
            "an election timeout beyond etcd's limit",
            timing("mode: Fixed, heartbeatMillis: 100, electionMillis: 50001"),
            SCHEMA),
        accepted("bounds with room", timing("minHeartbeatMillis: 100, maxElectionMillis: 500")),
        refused(
            "bounds without room",
            timing("minHeartbeatMillis: 101, maxElectionMillis: 500"),
            Messages.BOUNDS_PROPORTION));
  }

  static Stream<Row> backups() {
    String sized = "storage: {size: 1Gi}\n";
    return Stream.of(
        refused("nowhere", sized + "backup: {storage: {}}", Messages.BACKUP_STORAGE),
        refused("a URL as a bucket", sized + "backup: {storage: {s3: {bucket: 's3://a'}}}", SCHEMA),
        refused("no moment", sized + "restore: {at: {}}", Messages.RESTORE_AT),
        refused("yesterday", sized + "restore: {at: {time: yesterday}}", Messages.RESTORE_TIME),
        refused(
            "a Go duration",
            sized + "backup: {storage: {claimName: a}, schedule: '@every 1h'}",
            Messages.BACKUP_SCHEDULE),
        refused(
            "an age in months",
            sized + "backup: {storage: {claimName: a}, retention: {age: 1m}}",
            Messages.BACKUP_AGE),
        refused("twice", sized + "restore: {from: {backup: a, file: b}}", Messages.RESTORE_FROM),
        refused(
            "both",
            sized + "restore: {}\nimport: {endpoints: ['http://a']}",
            Messages.RESTORE_OR_IMPORT));
  }

  static Stream<Row> users() {
    return Stream.of(
        accepted(
            "certificates of others", tls("server: {issuerRef: {name: a}}, peer: {secretName: b}")),
        refused("a certificate from nowhere", tls("server: {}"), Messages.CERTIFICATE_SOURCE),
        refused(
            "two sources",
            tls("peer: {secretName: a, issuerRef: {name: b}}"),
            Messages.CERTIFICATE_SOURCE),
        refused("an issuer without a name", tls("peer: {issuerRef: {kind: Issuer}}"), REQUIRED),
        refused("a Secret in another namespace", tls("clientCASecretName: other/a"), SCHEMA),
        accepted("nobody but root", "storage: {size: 1Gi}\ntls: {}\nauth: {}"),
        accepted("two users", users("{name: a}, {name: b, login: Password, root: true}")),
        accepted("all rights", users("{name: a, permissions: [{prefix: '', access: Read}]}")),
        refused("users without TLS", "storage: {size: 1Gi}\nauth: {}", Messages.AUTH_NEEDS_TLS),
        refused("another root", users("{name: root}"), Messages.USER_ROOT),
        refused("a user without a name", users("{login: Password}"), REQUIRED),
        refused("a name that is none", users("{name: A_b}"), SCHEMA),
        refused("a user twice", users("{name: a}, {name: a}"), "Duplicate value"),
        refused("a login that is none", users("{name: a, login: Token}"), ENUM),
        refused(
            "a right to nothing", users("{name: a, permissions: [{}]}"), Messages.PERMISSION_KEYS),
        refused(
            "a right to two things",
            users("{name: a, permissions: [{prefix: a, key: a}]}"),
            Messages.PERMISSION_KEYS));
  }

  private static String users(String list) {
    return "storage: {size: 1Gi}\ntls: {}\nauth: {users: [%s]}".formatted(list);
  }

  private static String tls(String fields) {
    return "storage: {size: 1Gi}\ntls: {%s}".formatted(fields);
  }

  static Stream<Row> pods() {
    return Stream.of(
        accepted(
            "everything of a pod",
            pod(
                """
                labels: {team: blue}, annotations: {sidecar.istio.io/inject: "false"},
                env: [{name: A, value: b}, {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}],
                nodeSelector: {disk: nvme}, tolerations: [{operator: Exists}],
                affinity: {podAntiAffinity: {}}, priorityClassName: important,
                topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]
                """)),
        refused("a variable without a name", pod("env: [{value: b}]"), REQUIRED),
        refused(
            "a variable that the operator sets",
            pod("env: [{name: POD_NAME, value: b}]"),
            Messages.RESERVED_VARIABLE),
        refused(
            "a variable of the store's own",
            pod("env: [{name: ETCD_FORCE_NEW_CLUSTER, value: 'true'}]"),
            Messages.RESERVED_VARIABLE));
  }

  static Stream<Row> quantities() {
    return Stream.of(
        accepted("a quota of half the volume", "storage: {size: 1Gi}\nstore: {quota: 512Mi}"),
        refused(
            "a quota of more than half the volume",
            "storage: {size: 1Gi}\nstore: {quota: 513Mi}",
            Messages.QUOTA_TOO_LARGE),
        accepted("a quota with a fraction", "storage: {size: 1Gi}\nstore: {quota: 0.5Gi}"),
        refused("an empty quota", "storage: {size: 1Gi}\nstore: {quota: ''}", Messages.QUOTA),
        accepted("a core", resources("requests: {cpu: 1, memory: 1073741824}")),
        accepted("half a core", resources("requests: {cpu: '0.5', memory: 1.5Gi}")),
        accepted("cores in other forms", resources("requests: {cpu: 100m}, limits: {cpu: '1e3'}")),
        refused("an empty cpu", resources("requests: {cpu: ''}"), Messages.CPU),
        refused("cores in words", resources("limits: {cpu: two}"), Messages.CPU),
        refused("fewer cores than none", resources("requests: {cpu: -1}"), Messages.CPU),
        refused("an empty memory", resources("limits: {memory: ''}"), Messages.MEMORY),
        refused(
            "too little memory",
            resources("limits: {memory: 64Mi}"),
            Messages.MEMORY_LIMIT_TOO_LOW),
        refused(
            "too little memory in bytes",
            resources("limits: {memory: 67108864}"),
            Messages.MEMORY_LIMIT_TOO_LOW),
        accepted(
            "the least memory",
            resources("limits: {memory: %s}".formatted(PodSpec.MEMORY_LIMIT_MIN))),
        refused("memory in words", resources("requests: {memory: 1 GB}"), Messages.MEMORY),
        accepted(
            "a request of the limit in another form",
            resources("requests: {cpu: 2, memory: 1Gi}, limits: {cpu: 2000m, memory: 1024Mi}")),
        refused(
            "a cpu request above its limit",
            resources("requests: {cpu: 2}, limits: {cpu: 1500m}"),
            Messages.REQUEST_ABOVE_LIMIT),
        refused(
            "a memory request above its limit",
            resources("requests: {memory: 1Gi}, limits: {memory: 1G}"),
            Messages.REQUEST_ABOVE_LIMIT));
  }

  static Stream<Row> changesOfFull() {
    return Stream.of(
        refused("no import any more", spec("\"import\":null"), Messages.IMPORT_AT_BIRTH),
        refused("another way", spec("\"import\":{\"learner\":{}}"), Messages.IMPORT_WAY),
        accepted("more members", spec("\"replicas\":3")),
        refused("an even number of members", spec("\"replicas\":2"), Messages.REPLICAS_ODD),
        accepted("more storage", storage("\"size\":\"3Gi\"")),
        accepted("as much storage in another unit", storage("\"size\":\"2048Mi\"")),
        accepted("less storage", storage("\"size\":\"1Gi\"")),
        accepted("storage as a number", storage("\"size\":3221225472")),
        accepted("another storage class", storage("\"storageClassName\":\"fast\"")),
        accepted("no storage class", storage("\"storageClassName\":null")),
        accepted("another version", spec("\"version\":\"1.0.1\"")),
        accepted("no version", spec("\"version\":null")),
        accepted("another image", spec("\"image\":{\"tag\":\"1.0.1\"}")),
        accepted("no image", spec("\"image\":null")),
        accepted("another quota", spec("\"store\":{\"quota\":\"400Mi\"}")),
        refused(
            "more quota than half the storage",
            spec("\"store\":{\"quota\":\"2Gi\"}"),
            Messages.QUOTA_TOO_LARGE),
        accepted("no quota", spec("\"store\":null")),
        accepted("no compaction", compaction("0")),
        accepted("a retention", compaction("1h30m")),
        refused("a retention without a unit", compaction("5"), SCHEMA),
        accepted(
            "other resources", spec("\"pod\":{\"resources\":{\"requests\":{\"cpu\":\"200m\"}}}")),
        accepted("no resources", spec("\"pod\":null")),
        accepted("another fixed timing", change("\"heartbeatMillis\":200")),
        refused(
            "an unsound fixed timing",
            change("\"heartbeatMillis\":201"),
            Messages.ELECTION_PROPORTION),
        refused("Auto that keeps the numbers", change("\"mode\":\"Auto\""), Messages.FIXED_ONLY),
        accepted("no timing", spec("\"timing\":null")),
        accepted(
            "maintenance windows",
            spec("\"update\":{\"windows\":[\"22:00-04:00\",\"Mon-Fri 01:00-02:00\"]}")),
        refused("a window that is none", spec("\"update\":{\"windows\":[\"at night\"]}"), SCHEMA),
        refused("TLS at one stroke", spec("\"tls\":{}"), Messages.TLS_IN_STEPS),
        accepted("TLS in steps", spec("\"tls\":{\"allowPlaintext\":true}")),
        refused(
            "users at one stroke",
            spec("\"tls\":{\"allowPlaintext\":true},\"auth\":{}"),
            Messages.AUTH_IN_STEPS),
        accepted(
            "users in steps",
            spec("\"tls\":{\"allowPlaintext\":true},\"auth\":{\"enabled\":false}")),
        accepted("an end of the pause", spec("\"paused\":false")));
  }

  static Stream<Row> changesOfBare() {
    return Stream.of(
        refused("a late restore", spec("\"restore\":{}"), Messages.RESTORE_AT_BIRTH),
        accepted("a version", spec("\"version\":\"1.0.0\"")),
        accepted("an image", spec("\"image\":{\"tag\":\"1.0.0\"}")),
        accepted("a quota", spec("\"store\":{\"quota\":\"400Mi\"}")),
        accepted("resources", spec("\"pod\":{\"resources\":{}}")),
        accepted("a storage class", storage("\"storageClassName\":\"local\"")),
        accepted("a timing", spec("\"timing\":{\"mode\":\"Observe\"}")));
  }

  static Stream<Row> names() {
    return Stream.of(
        accepted("a", ""),
        accepted("a-1", ""),
        accepted("a".repeat(40), ""),
        refused("a".repeat(41), "", Messages.NAME),
        refused("1a", "", Messages.NAME),
        refused("bad.name", "", Messages.NAME));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource({
    "specs",
    "quantities",
    "pods",
    "users",
    "backups",
    "io.coxswain.e2e.SettingRows#all"
  })
  void aSpec(Row row) {
    judge(row, () -> create("tried", row.body()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("names")
  void aName(Row row) {
    judge(row, () -> create(row.title(), "storage: {size: 1Gi}"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("changesOfFull")
  void aChangeOfAFullSpec(Row row) {
    judge(row, () -> full.resource().patch(DRY_MERGE, row.body()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("changesOfBare")
  void aChangeOfABareSpec(Row row) {
    judge(row, () -> bare.resource().patch(DRY_MERGE, row.body()));
  }

  @Test
  void anEvenNumberThroughTheScaleSubresource() {
    assertThatThrownBy(() -> bare.resource().scale(2)).hasMessageContaining(Messages.REPLICAS_ODD);
    bare.resource().scale(3);
    StoreCluster scaled = Objects.requireNonNull(bare.resource().get());
    assertThat(scaled.getSpec().replicas()).isEqualTo(3);
  }

  @Test
  void everyRuleOfTheSchemaIsTriedHere() throws IOException {
    Set<String> tried =
        Stream.of(
                specs(),
                quantities(),
                users(),
                backups(),
                SettingRows.all(),
                changesOfFull(),
                changesOfBare(),
                names())
            .flatMap(rows -> rows)
            .map(Row::refusal)
            .collect(Collectors.toCollection(TreeSet::new));
    Path file =
        Path.of(System.getProperty("coxswain.root"), "crds/coxswain.dev_storeclusters.yaml");
    try (InputStream text = Files.newInputStream(file)) {
      CustomResourceDefinition definition =
          kubernetes.apiextensions().v1().customResourceDefinitions().load(text).item();
      List<String> messages =
          rules(definition.getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema())
              .map(ValidationRule::getMessage)
              .toList();
      assertThat(messages).isNotEmpty();
      assertThat(tried).containsAll(messages);
    }
  }

  private static Stream<ValidationRule> rules(JSONSchemaProps schema) {
    Stream<ValidationRule> own =
        schema.getXKubernetesValidations() == null
            ? Stream.of()
            : schema.getXKubernetesValidations().stream();
    Stream<ValidationRule> inner =
        schema.getProperties() == null
            ? Stream.of()
            : schema.getProperties().values().stream().flatMap(BadResourcesAreRefusedTest::rules);
    return Stream.concat(own, inner);
  }

  private static void judge(Row row, Runnable attempt) {
    if (row.refusal().isEmpty()) {
      attempt.run();
    } else {
      assertThatThrownBy(attempt::run)
          .isInstanceOf(KubernetesClientException.class)
          .hasMessageContaining(row.refusal());
    }
  }

  private static void create(String name, String spec) {
    String manifest = StoreUnderTest.manifest(TestBed.NAMESPACE, name, spec);
    kubernetes.resource(manifest).dryRun().create();
  }

  private static Row accepted(String title, String body) {
    return new Row(title, body, "");
  }

  private static Row refused(String title, String body, String refusal) {
    return new Row(title, body, refusal);
  }

  private static String timing(String fields) {
    return "storage: {size: 1Gi}\ntiming: {%s}".formatted(fields);
  }

  private static String resources(String fields) {
    return pod("resources: {%s}".formatted(fields));
  }

  private static String pod(String fields) {
    return "storage: {size: 1Gi}\npod: {%s}".formatted(fields.replace('\n', ' '));
  }

  private static String spec(String fields) {
    return "{\"spec\":{%s}}".formatted(fields);
  }

  private static String storage(String fields) {
    return spec("\"storage\":{%s}".formatted(fields));
  }

  private static String compaction(String retention) {
    return spec("\"store\":{\"compaction\":{\"retention\":\"%s\"}}".formatted(retention));
  }

  private static String change(String fields) {
    return spec("\"timing\":{%s}".formatted(fields));
  }
}
