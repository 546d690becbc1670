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

  @Test
  void everyConditionIsIntroduced() {
    assertThat(
            Arrays.stream(Reason.values())
                .map(Reason::where)
                .flatMap(where -> Arrays.stream(where.split(", "))))
        .filteredOn(where -> !where.equals("Event"))
        .allSatisfy(condition -> assertThat(HEAD).contains("| `%s` |".formatted(condition)));
  }

  private static String rows() {
    return Arrays.stream(Reason.values())
        .map(reason ->
            "| `%s` | %s | %s | %s |"
                .formatted(
                    reason.pascalCase(), reason.where(), reason.meaning(), reason.nextAction()))
        .collect(Collectors.joining("\n"));
  }

  private static final String HEAD =
      """
      # Conditions and reasons

      What `kubectl describe stc NAME` says, and what to do about it. This page is made from
      `operator/event/Reason` by the build.

      | Condition | Question | Good |
      |---|---|---|
      | `Available` | Can clients read and write right now? | True |
      | `Progressing` | Is the operator changing anything? Its reason is the Status column of `kubectl get stc`. | False, `Reconciled` |
      | `Degraded` | Does something need a person's eye, although it may still work? | False |
      | `HeartbeatHealthy` | Do heartbeats come in time, and if not, who is to blame? | True |
      | `TopologyHealthy` | Does the cluster outlive the loss of any one node and zone? | True |
      | `VolumesReady` | Has every member the volume it needs? | True |
      | `CertificatesReady` | Has everybody the certificate that TLS needs? | True; False, `NoTls`, without `spec.tls` |
      | `AuthReady` | Does every client need a user, and are all of them there? | True; False, `NoAuth`, without `spec.auth` |
      | `BackupReady` | Could the cluster be restored, if all of it were lost now? | True; False, `NoBackup`, without `spec.backup` |
      | `MembersUpToDate` | Does every member run what the spec says? | True |
      | `DataLossPossible` | Has the cluster gone on from one survivor, and nobody has seen to it yet? | False |
      | `SpecAccepted` | Can the spec be carried out? | True |
      | `Paused` | Has the user stopped all changes? | False |
      | `Ready` | Is everything as the spec wants it, and can clients work? | True |
      | `Reconciling` | If it isn't: is the operator at work, or waiting for something that comes by itself? | False |
      | `Stalled` | If it isn't: does it need a person? | False |
      | `Finished` | Of a StoreTask: is it over, whatever has come of it? | True |
      | `Succeeded` | Of a StoreTask: is done what it asks for? | True |

      `Ready`, `Reconciling` and `Stalled` sum up the others, with their reasons, in the words that Flux and Argo CD know: one of them is always true.
      `kubectl wait --for=condition=Available stc/NAME` waits until clients can work, `--for=condition=Ready` until
      a change of the spec has been carried out as well. Every condition carries the generation it speaks of. `HeartbeatHealthy` shows the
      most harmful finding of the [diagnosis](diagnosis.md); `status.timing.findings` has them all. No condition speaks of corrupt data yet.

      | Reason | Where | What is so | What to do |
      |---|---|---|---|
      """;
}
