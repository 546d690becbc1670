package io.coxswain.operator.status;

import io.coxswain.operator.assess.PodTrouble;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.assess.volume.LostData;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.view.ClusterView;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes the members that do not respond, including those without a pod. Each is listed with
/// the reason why its pod is not running, or with the request's error.
final class UnresponsiveMembers {
  private UnresponsiveMembers() {}

  /// Returns a list such as `config-2 (its pod does not exist)`; empty if all members respond.
  static Optional<String> describeAll(ClusterView view) {
    SortedSet<String> pods =
        new TreeSet<>(Comparator.comparing((String pod) -> view.names().ordinal(pod).orElse(0)));
    pods.addAll(view.answers().keySet());
    pods.addAll(view.podBlockers().keySet());
    pods.addAll(LastKnownList.podNames(view));
    String silent =
        Stream.concat(
                pods.stream()
                    .filter(
                        pod -> pollResult(view, pod).flatMap(MemberCallResult::response).isEmpty())
                    .map(pod -> "%s (%s)".formatted(pod, unresponsiveReason(view, pod))),
                Sites.unresponsiveMembers(view).stream())
            .collect(Collectors.joining(", "));
    return Optional.of(silent).filter(text -> !text.isEmpty());
  }

  private static String unresponsiveReason(ClusterView view, String pod) {
    return LostData.of(view, pod)
        .map(loss -> "it " + loss.description())
        .or(() -> PodTrouble.whyNotRunning(view, pod))
        .orElseGet(() ->
            pollResult(view, pod)
                .map(MemberCallResult::failureReason)
                .orElse("it was not queried"));
  }

  private static Optional<MemberCallResult<?>> pollResult(ClusterView view, String pod) {
    return Optional.ofNullable(view.answers().get(pod));
  }
}
