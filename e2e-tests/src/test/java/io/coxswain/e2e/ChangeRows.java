package io.coxswain.e2e;

import static io.coxswain.e2e.SchemaRow.accepted;
import static io.coxswain.e2e.SchemaRow.refused;

import io.coxswain.crd.v1alpha1.Messages;
import java.util.stream.Stream;

/// Rows of [BadResourcesAreRefusedTest] for changes to an existing StoreCluster.
final class ChangeRows {
  static final String FULL =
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
  static final String BARE =
      """
      replicas: 1
      storage: {size: 2Gi}
      paused: true
      """;

  static final String STANDBY =
      BARE + "tls: {}\nstandby: {remoteEndpoints: ['https://a'], credentialsSecretName: a}\n";

  private ChangeRows() {}

  static Stream<SchemaRow> changesOfStandby() {
    return Stream.of(
        accepted("other endpoints", spec("\"standby\":{\"remoteEndpoints\":[\"https://b\"]}")),
        refused(
            "another initial role",
            spec("\"standby\":{\"initialRole\":\"Primary\"}"),
            Messages.STANDBY_ROLE_FIXED),
        refused("no standby any more", spec("\"standby\":null"), Messages.STANDBY_STAYS));
  }

  static Stream<SchemaRow> changesOfFull() {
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
        refused("a retention without a unit", compaction("5"), Messages.COMPACTION_RETENTION),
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
        refused(
            "a window that is none",
            spec("\"update\":{\"windows\":[\"at night\"]}"),
            Messages.WINDOWS),
        accepted("a soak time", spec("\"update\":{\"featureLevelSoak\":\"1h30m\"}")),
        accepted("an endless soak", spec("\"update\":{\"featureLevelSoak\":\"Never\"}")),
        refused(
            "a soak time in days", spec("\"update\":{\"featureLevelSoak\":\"2d\"}"), Messages.SOAK),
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

  static Stream<SchemaRow> changesOfBare() {
    return Stream.of(
        refused("a late standby", paired("Standby"), Messages.STANDBY_AT_CREATION),
        accepted("a late primary", paired("Primary")),
        refused("a late restore", spec("\"restore\":{}"), Messages.RESTORE_AT_BIRTH),
        accepted("a version", spec("\"version\":\"1.0.0\"")),
        accepted("an image", spec("\"image\":{\"tag\":\"1.0.0\"}")),
        accepted("a quota", spec("\"store\":{\"quota\":\"400Mi\"}")),
        accepted("resources", spec("\"pod\":{\"resources\":{}}")),
        accepted("a storage class", storage("\"storageClassName\":\"local\"")),
        accepted("a timing", spec("\"timing\":{\"mode\":\"Observe\"}")));
  }

  private static String spec(String fields) {
    return "{\"spec\":{%s}}".formatted(fields);
  }

  private static String paired(String initialRole) {
    return spec(
        """
        "tls": {"allowPlaintext": true},
        "standby": {"initialRole": "%s", "remoteEndpoints": ["https://a"], "credentialsSecretName": "a"}
        """
            .formatted(initialRole));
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
