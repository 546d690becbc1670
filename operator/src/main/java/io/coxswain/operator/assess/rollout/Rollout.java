package io.coxswain.operator.assess.rollout;

import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.TemplateMark;
import java.util.List;

/// The progress of a rolling update.
///
/// @param outdated the pods that do not match the current spec, sorted by name
public record Rollout(List<PodView> outdated) {
  public Rollout {
    outdated = List.copyOf(outdated);
  }

  public static Rollout of(ClusterView view) {
    TemplateMark wanted =
        new TemplateMark(
            PodRevision.of(view),
            view.statefulSet().map(set -> set.template().restartedAt()).orElse(""),
            Encryption.nextPodTransport(view));
    return new Rollout(
        view.pods().values().stream().filter(pod -> !pod.template().equals(wanted)).toList());
  }

  /// Whether all existing pods match the current spec.
  public boolean isComplete() {
    return outdated.isEmpty();
  }
}
