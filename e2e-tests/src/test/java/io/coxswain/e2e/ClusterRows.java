package io.coxswain.e2e;

import static io.coxswain.e2e.SchemaRow.ENUM;
import static io.coxswain.e2e.SchemaRow.REQUIRED;
import static io.coxswain.e2e.SchemaRow.SCHEMA;
import static io.coxswain.e2e.SchemaRow.accepted;
import static io.coxswain.e2e.SchemaRow.refused;

import io.coxswain.crd.v1alpha1.Messages;
import java.util.stream.Stream;

/// Rows of [BadResourcesAreRefusedTest] for names, members, storage, images, timing and backups.
final class ClusterRows {
  private ClusterRows() {}

  static Stream<SchemaRow> names() {
    return Stream.of(
        accepted("a", ""),
        accepted("a-1", ""),
        accepted("a".repeat(40), ""),
        refused("a".repeat(41), "", Messages.NAME),
        refused("1a", "", Messages.NAME),
        refused("bad.name", "", Messages.NAME));
  }

  static Stream<SchemaRow> specs() {
    return Stream.of(
        accepted("the least", "storage: {size: 1Gi}"),
        accepted("everything", ChangeRows.FULL),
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
            Messages.TLS_HOSTS),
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

  static Stream<SchemaRow> backups() {
    String sized = "storage: {size: 1Gi}\n";
    return Stream.of(
        refused("nowhere", sized + "backup: {storage: {}}", Messages.BACKUP_STORAGE),
        accepted("Azure", sized + "backup: {storage: {azure: {account: abc, container: abc}}}"),
        refused(
            "Azure and a PVC",
            sized + "backup: {storage: {azure: {account: abc, container: abc}, claimName: a}}",
            Messages.BACKUP_STORAGE),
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
        accepted("one history of a cluster ID", sized + "restore: {from: {clusterId: 'f2cb.2'}}"),
        accepted("a backup if there is one", sized + "restore: {ifAvailable: true}"),
        refused(
            "perhaps this backup",
            sized + "restore: {ifAvailable: true, from: {backup: a}}",
            Messages.RESTORE_IF_AVAILABLE),
        refused("twice", sized + "restore: {from: {backup: a, file: b}}", Messages.RESTORE_FROM),
        refused(
            "a failed entry and a backup",
            sized + "restore: {from: {backup: a, failedEntry: {index: 1, term: 1}}}",
            Messages.RESTORE_FAILED_ENTRY),
        refused(
            "an import endpoint without a scheme",
            sized + "import: {endpoints: [etcd]}",
            Messages.IMPORT_ENDPOINTS),
        refused(
            "a learner URL without a scheme",
            sized + "import: {endpoints: ['http://a'], learner: {peerURL: importer}}",
            Messages.IMPORT_PEER_URL),
        refused(
            "both",
            sized + "restore: {}\nimport: {endpoints: ['http://a']}",
            Messages.RESTORE_OR_IMPORT));
  }

  static Stream<SchemaRow> standbys() {
    String standby =
        """
        storage: {size: 1Gi}
        standby: {remoteEndpoints: ['https://a'], credentialsSecretName: a}
        """;
    return Stream.of(
        accepted("a standby", standby + "tls: {}"),
        refused("a standby without TLS", standby, Messages.STANDBY_NEEDS_TLS),
        refused(
            "a plaintext primary",
            standby.replace("https", "http") + "tls: {}",
            Messages.STANDBY_ENDPOINTS),
        refused(
            "a restored standby",
            standby + "tls: {}\nrestore: {}",
            Messages.STANDBY_OR_OTHER_DATA));
  }

  private static String timing(String fields) {
    return "storage: {size: 1Gi}\ntiming: {%s}".formatted(fields);
  }
}
