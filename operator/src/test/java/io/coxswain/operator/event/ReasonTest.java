package io.coxswain.operator.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The page of reasons is made from the enum: `./mvnw -pl operator -am test -Dcoxswain.rewrite=true`.
class ReasonTest {
  private static final Path PAGE = Path.of("../docs/conditions.md");

  @Test
  void thePageExplainsEveryReason() throws IOException {
    String page = HEAD + rows() + "\n";
    if (Boolean.getBoolean("coxswain.rewrite")) {
      Files.createDirectories(PAGE.toAbsolutePath().getParent());
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE)
        .as("rewrite with ./mvnw -pl operator -am test -Dcoxswain.rewrite=true")
        .hasContent(page);
  }

  @Test
  void everyReasonSaysWhatToDo() {
    assertThat(Reason.values())
        .allSatisfy(reason -> {
          assertThat(reason.meaning()).as(reason.name()).endsWith(".");
          assertThat(reason.nextAction()).as(reason.name()).matches("(?s).+[.?]");
          assertThat(reason.pascalCase()).matches("[A-Z][A-Za-z]{2,63}");
        });
  }

  /// Users' scripts and alerts match these names.
  @Test
  void noReleasedReasonIsRenamedOrRemoved() throws IOException {
    Path released =
        Path.of(
            System.getProperty("coxswain.root"),
            "operator/src/test/resources/released-reasons.txt");
    assertThat(Reason.values())
        .extracting(Reason::pascalCase)
        .contains(Files.readString(released).strip().split("\\s+", -1));
  }

  @Test
  void everyConditionIsIntroduced() {
    assertThat(
            Arrays.stream(Reason.values())
                .map(Reason::scopeLabel)
                .flatMap(where -> Arrays.stream(where.split(", "))))
        .filteredOn(where -> !where.equals("Event"))
        .allSatisfy(condition -> assertThat(HEAD).contains("| `%s` |".formatted(condition)));
  }

  private static String rows() {
    return Arrays.stream(Reason.values())
        .map(reason ->
            "| `%s` | %s | %s | %s |"
                .formatted(
                    reason.pascalCase(),
                    reason.scopeLabel(),
                    reason.meaning(),
                    reason.nextAction()))
        .collect(Collectors.joining("\n"));
  }

  private static final String HEAD =
      """
      # Conditions and reasons

      This page explains the conditions and Events that `kubectl describe stc NAME` shows. It is generated from the operator's `Reason` enum.

      | Condition | Question | Healthy value |
      |---|---|---|
      | `Available` | Can clients read and write? Of a standby: can they read? | True |
      | `Progressing` | Is the operator changing anything? | False, `Reconciled` |
      | `Degraded` | Does something need attention, even if the cluster still works? | False |
      | `HeartbeatHealthy` | Do heartbeats arrive in time? If not, the reason names the cause. | True |
      | `TopologyHealthy` | Does the quorum survive the loss of any one site, node or zone? | True |
      | `VolumesReady` | Are the members' PVCs bound and as the spec asks? | True |
      | `CertificatesReady` | Are the TLS certificates issued? | True; False, `NoTls`, without `spec.tls` |
      | `AuthReady` | Is authentication enabled, and do all users exist? | True; False, `NoAuth`, without `spec.auth` |
      | `BackupReady` | Is there a current backup to restore from? | True; False, `NoBackup`, without `spec.backup` |
      | `ReplicationHealthy` | Is the replicator running, and is a [standby](standby.md) current? Only with `spec.standby`. | True |
      | `TakeoverReady` | [Could the standby take over](standby.md#could-the-standby-take-over) now? Only with `spec.standby`. | True |
      | `SitesHealthy` | Has this [site](sites.md) joined, does it reach the others, and is there an owner? Only with `spec.site`. | True |
      | `MembersUpToDate` | Does every member pod match the spec? | True |
      | `DataLossPossible` | Does a quorum recovery or an in-place restore await acknowledgement? | False |
      | `SpecAccepted` | Is the spec valid? | True |
      | `Paused` | Is `spec.paused` set? | False |
      | `Ready` | Is the cluster available, are all members ready, and does it match its spec? The reason is the `STATUS` column of `kubectl get stc`. | True |
      | `Reconciling` | If not ready: is the operator working on it, or waiting for something temporary? | False |
      | `Stalled` | If not ready: does someone have to intervene? | False |
      | `Finished` | On a StoreTask: has it ended, with any result? | True |
      | `Succeeded` | On a StoreTask: did it succeed? | True |

      - `Ready`, `Reconciling` and `Stalled` summarize the other conditions for [Flux and Argo CD](install.md#gitops). Exactly one of them is True.
        They share the reason of the worst thing that is true: an outage, then a failed member, then a blocked or unfinished change. A ready cluster
        shows a warning, such as `SpaceRunningOut` or `BackupFailing`, before `Reconciled`. So does a `HeartbeatHealthy` that has been False for five minutes.
      - `Stalled` is True at once for a blocked change, a crash loop, `SpaceExceeded`, `Corrupt`, `Fenced` or `MemberElsewhere`. Any other outage or failed member gets five minutes to
        recover, and a bootstrap gets ten. While the operator replaces a member or recovers the quorum, `Reconciling` is True instead.
      - `lastTransitionTime` also restarts when a chosen state, a planned state or a warning, such as `NoBackup`, `MembersStarting` or `SpaceRunningOut`, begins or ends.
      - `kubectl wait --for=condition=Available stc/NAME` waits until clients can use the cluster. `--for=condition=Ready` also waits until a spec
        change is rolled out. Every condition has an `observedGeneration`.
      - `TopologyHealthy` checks zones only if the operator may read nodes and they have zone labels. With one or two zones it is False, and names
        the zone that the cluster cannot lose. It is True for a one-member cluster.
      - `HeartbeatHealthy` shows the most harmful finding of the [diagnosis](diagnosis.md). `status.timing.findings` lists all findings.

      ## Reasons

      | Reason | Appears in | Meaning | What to do |
      |---|---|---|---|
      """;
}
