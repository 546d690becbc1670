package io.coxswain.operator.status;

import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.Map;
import java.util.stream.Collectors;

/// The computed status, reason and message of one condition.
///
/// @param status `True`, `False` or `Unknown`
record Finding(String status, Reason reason, String message) {
  static Finding ofTrue(Reason reason, String message) {
    return new Finding("True", reason, message);
  }

  static Finding ofFalse(Reason reason, String message) {
    return new Finding("False", reason, message);
  }

  static Finding hibernating() {
    return ofFalse(
        Reason.HIBERNATING, "the cluster is hibernated: replicas is 0 and all members are stopped");
  }

  /// The finding during bootstrap. A site with `spec.site.join` has no initial members, so it gets
  /// another message.
  static Finding bootstrapping(ClusterView view) {
    return ofFalse(
        Reason.BOOTSTRAPPING,
        view.spec().joinsSites()
            ? "this site is joining the cluster"
            : "the initial members are starting");
  }

  static Finding fenced() {
    return ofFalse(
        Reason.FENCED,
        "the other cluster has taken over, and this one rejects writes; list the lost"
            + " writes, and then create it again as a standby (docs/standby.md)");
  }

  /// Lists each blocked pod with its reason.
  static String describePodBlockers(Map<String, String> podBlockers) {
    return podBlockers.entrySet().stream()
        .map(entry -> entry.getKey() + ": " + entry.getValue())
        .collect(Collectors.joining("; "));
  }

  static Finding unknown(Reason reason, String message) {
    return new Finding("Unknown", reason, message);
  }
}
