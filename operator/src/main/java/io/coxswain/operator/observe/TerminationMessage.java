package io.coxswain.operator.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Says in one line why a member's container terminated. The kubelet reports the end of the
/// container's logs, which may begin in the middle of a JSON record and does not show whether the
/// container was killed.
final class TerminationMessage {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int CAUSE_CHARACTERS_MAX = 400;

  /// The exit code of a member that has logged a fatal error.
  private static final int EXIT_FAILED = 1;

  /// How many trailing log lines are searched for `APPLY_FAILED`: the member's last record, the
  /// JVM's message, and one record from another thread.
  private static final int LAST_LINES = 3;

  private TerminationMessage() {}

  static String of(ContainerStateTerminated end) {
    String cause = cause(end);
    // Truncate from the front, because the error code is at the end.
    return "exit code %d: %s"
        .formatted(
            end.getExitCode(), cause.substring(Math.max(0, cause.length() - CAUSE_CHARACTERS_MAX)));
  }

  private static String cause(ContainerStateTerminated end) {
    String reason = Objects.requireNonNullElse(end.getReason(), "no message");
    List<String> lines = Objects.requireNonNullElse(end.getMessage(), "").strip().lines().toList();
    // Look for APPLY_FAILED first, even after an OOM kill. A member cannot log once it is out of
    // memory, so it logs this error in advance, just before it applies the Raft entry.
    Optional<String> failedEntry =
        lastLoggedError(lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()))
            .filter(error -> error.endsWith("[APPLY_FAILED]"));
    if (failedEntry.isPresent()) {
      return failedEntry.get();
    }
    if (reason.equals("OOMKilled")) {
      return "OOMKilled (see docs/troubleshooting.md)";
    }
    if (lines.isEmpty()) {
      return reason;
    }
    if (Objects.equals(end.getExitCode(), EXIT_FAILED)) {
      return lastLoggedError(lines).orElseGet(() -> String.join(" ", lines));
    }
    // The JVM prints its own failures as plain text. If the last line is a JSON log record, it
    // merely preceded the kill and does not explain it.
    return parse(lines.getLast()).isObject() ? reason : lines.getLast();
  }

  private static Optional<String> lastLoggedError(List<String> lines) {
    return lines.reversed().stream()
        .map(TerminationMessage::parse)
        .filter(record -> record.path("level").asText().equals("error"))
        .map(record -> record.path("msg").asText())
        .findFirst();
  }

  private static JsonNode parse(String line) {
    try {
      return JSON.readTree(line);
    } catch (JsonProcessingException notARecord) {
      return MissingNode.getInstance();
    }
  }
}
