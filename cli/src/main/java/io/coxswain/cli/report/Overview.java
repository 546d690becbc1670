package io.coxswain.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/// One row for each StoreCluster, from the status that the operator wrote. No member is queried.
///
/// @param clusters the worst first
public record Overview(String at, List<Row> clusters) {
  /// A cluster's overall state, ordered from worst to best.
  public enum State {
    UNAVAILABLE,
    STALLED,
    DEGRADED,
    RECONCILING,
    READY
  }

  /// @param ready ready and desired members, such as `2/3`
  /// @param reason the reason of the `Ready` condition
  /// @param message the message of that condition
  public record Row(
      String namespace,
      String name,
      String ready,
      String leader,
      State state,
      String reason,
      String message) {}

  /// @param resources the StoreClusters as raw JSON, so that a malformed one does not hide the
  ///     others
  public static Overview of(List<JsonNode> resources, Instant now) {
    return new Overview(
        now.truncatedTo(ChronoUnit.SECONDS).toString(),
        resources.stream()
            .map(Overview::toRow)
            .sorted(
                Comparator.comparing(Row::state)
                    .thenComparing(Row::namespace)
                    .thenComparing(Row::name))
            .toList());
  }

  private static Row toRow(JsonNode resource) {
    JsonNode ready = condition(resource, "Ready");
    boolean current =
        !ready.isMissingNode()
            && resource.at("/metadata/generation").asLong()
                == resource.at("/status/observedGeneration").asLong();
    State state = state(resource, current);
    boolean unreconciled = !current && state == State.RECONCILING;
    return new Row(
        resource.at("/metadata/namespace").asText(),
        resource.at("/metadata/name").asText(),
        resource.at("/status/ready").asText("-"),
        resource.at("/status/leader/name").asText("-"),
        state,
        unreconciled ? "OperatorSilent" : ready.path("reason").asText(),
        unreconciled
            ? "the operator has not reconciled the current spec"
            : ready.path("message").asText());
  }

  private static State state(JsonNode resource, boolean current) {
    if (List.of("QuorumLost", "NoLeader", "WritesStalled", "SpaceExceeded", "Corrupt")
        .contains(condition(resource, "Available").path("reason").asText())) {
      return State.UNAVAILABLE;
    }
    if (isConditionTrue(resource, "Stalled")) {
      return State.STALLED;
    }
    if (isConditionTrue(resource, "Degraded")) {
      return State.DEGRADED;
    }
    return current && isConditionTrue(resource, "Ready") ? State.READY : State.RECONCILING;
  }

  private static boolean isConditionTrue(JsonNode resource, String type) {
    return condition(resource, type).path("status").asText().equals("True");
  }

  private static JsonNode condition(JsonNode resource, String type) {
    return resource
        .at("/status/conditions")
        .valueStream()
        .filter(condition -> condition.path("type").asText().equals(type))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }
}
