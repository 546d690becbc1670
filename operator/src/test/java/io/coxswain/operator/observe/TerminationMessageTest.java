package io.coxswain.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TerminationMessageTest {
  /// As the kubelet cuts it: in the middle of a record.
  private static final String LOGS =
      """
      6e1c14b9c0bb","cluster":"25489a3c289f0613"}
      {"level":"info","logger":"node","msg":"%s"}
      """
          .formatted("ready ".repeat(100));

  @Test
  void anOomKillIsNamedWhateverTheMemberLoggedBefore() {
    assertThat(lastError(137, "OOMKilled", LOGS))
        .isEqualTo(lastError(137, "OOMKilled", null))
        .startsWith("exit code 137: OOMKilled");
  }

  @Test
  void aFatalErrorIsQuotedWithoutTheRecordsAroundIt() {
    String fatal = "{\"level\":\"error\",\"msg\":\"No data. [DATA_MISSING]\"}\n";

    assertThat(lastError(1, "Error", LOGS + fatal + LOGS))
        .isEqualTo("exit code 1: No data. [DATA_MISSING]");
  }

  @Test
  void aLongMessageKeepsItsExitCodeAndItsErrorCode() {
    assertThat(lastError(1, "Error", "word\n".repeat(300) + "[LOG_DAMAGED]\n"))
        .startsWith("exit code 1: ")
        .endsWith("word [LOG_DAMAGED]")
        .doesNotContain("\n")
        .hasSizeLessThan(512);
  }

  @Test
  void aFailureOfTheJvmIsQuoted() {
    String failure = "Terminating due to java.lang.OutOfMemoryError: Java heap space";

    assertThat(lastError(3, "Error", LOGS + failure)).isEqualTo("exit code 3: " + failure);
  }

  @Test
  void anEntryThatWasNamedJustBeforeMemoryRanOutIsQuoted() {
    String named = "Raft log entry 7 of term 2 (txn) cannot be applied. [APPLY_FAILED]";
    String record = "{\"level\":\"error\",\"msg\":\"" + named + "\"}\n";
    String jvm = "Terminating due to java.lang.OutOfMemoryError: Java heap space";

    assertThat(lastError(3, "Error", LOGS + record + jvm)).isEqualTo("exit code 3: " + named);
    assertThat(lastError(137, "OOMKilled", LOGS + record)).isEqualTo("exit code 137: " + named);
    assertThat(lastError(3, "Error", record + LOGS + LOGS + jvm)).isEqualTo("exit code 3: " + jvm);
  }

  @Test
  void theLogsOfAKilledMemberAreNotTheCause() {
    assertThat(lastError(137, "Error", LOGS)).isEqualTo("exit code 137: Error");
  }

  private static String lastError(int exitCode, String reason, @Nullable String message) {
    return Views.of(
            new PodBuilder()
                .withNewMetadata()
                .withName("config-0")
                .withUid("uid")
                .endMetadata()
                .withNewStatus()
                .addNewContainerStatus()
                .withName("store")
                .withRestartCount(1)
                .withNewLastState()
                .withNewTerminated()
                .withExitCode(exitCode)
                .withReason(reason)
                .withMessage(message)
                .endTerminated()
                .endLastState()
                .endContainerStatus()
                .endStatus()
                .build())
        .lastError()
        .orElseThrow();
  }
}
