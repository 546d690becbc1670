package io.coxswain.operator.assess.volume;

import io.coxswain.operator.assess.rollout.NewerFormat;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.util.Optional;
import java.util.regex.Pattern;

/// Detects members that can never start from their volume again. Only a termination message or an
/// inaccessible volume counts as proof. An unresponsive or crash-looping member may have intact
/// data, and wiping it could leave a single copy.
public final class LostData {
  /// The restarts needed to confirm a loss, because a disk that was attached late appears on a
  /// retry.
  private static final int ATTEMPTS_MIN = 3;

  /// The error codes whose only remedy is a new volume (`docs/errors.md`).
  private static final Pattern CODE =
      Pattern.compile("\\[(DATA_MISSING|DATA_REVERTED|LOG_DAMAGED|STATE_DAMAGED)]");

  private static final String DATA_MISSING = "DATA_MISSING";

  private LostData() {}

  /// The cause of a member's data loss.
  ///
  /// @param code the code for `status.lastReplacement`
  /// @param description a phrase that follows the member's name in messages
  public record Loss(String code, String description) {}

  /// The proven data loss of a pod's member, if any.
  public static Optional<Loss> of(ClusterView view, String pod) {
    return Optional.ofNullable(view.pods().get(pod))
        .filter(found -> !found.running() && !found.deleting())
        .flatMap(
            found -> confirmedLoss(found).or(() -> InaccessibleVolumes.detectLoss(view, found)));
  }

  /// Whether a member has repeatedly exited because its volume is empty.
  public static boolean isVolumeEmpty(ClusterView view, String pod) {
    return Optional.ofNullable(view.pods().get(pod))
        .flatMap(LostData::confirmedLoss)
        .filter(loss -> loss.code().equals(DATA_MISSING))
        .isPresent();
  }

  /// Whether a member has reported an empty volume, but the report is unconfirmed: the pod has
  /// restarted too few times for [#isVolumeEmpty], or is running again. This matters to a quorum
  /// recovery, which deletes running pods and so erases their restart count and termination
  /// message.
  public static boolean isVolumeEmptyUnconfirmed(PodView pod) {
    return (pod.restarts() < ATTEMPTS_MIN || pod.running()) && reportsEmptyVolume(pod);
  }

  /// Whether the member's last termination message says that it found no data.
  static boolean reportsEmptyVolume(PodView pod) {
    return reportedLoss(pod).filter(loss -> loss.code().equals(DATA_MISSING)).isPresent();
  }

  private static Optional<Loss> confirmedLoss(PodView pod) {
    return reportedLoss(pod).filter(_ -> pod.restarts() >= ATTEMPTS_MIN);
  }

  private static Optional<Loss> reportedLoss(PodView pod) {
    return pod.lastError()
        .filter(_ -> !NewerFormat.isReported(pod))
        .flatMap(message -> CODE.matcher(message).results().reduce((_, last) -> last))
        .map(match -> match.group(1))
        .map(code -> new Loss(code, "has lost its data (%s)".formatted(code)));
  }
}
