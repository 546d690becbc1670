package io.coxswain.operator.assess;

import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import java.util.Optional;
import java.util.regex.Pattern;

/// Members that can never start from their volume again. The proof is in their own last words, or in where their volume is: silence or a crash
/// loop says nothing of the data, and wiping them may leave one copy.
public final class LostData {
  /// A disk that was attached late is there at the next attempt.
  private static final int ATTEMPTS_MIN = 3;

  /// The codes that are cured by a fresh volume alone (`docs/errors.md`).
  private static final Pattern CODE =
      Pattern.compile("\\[(DATA_MISSING|DATA_REVERTED|LOG_DAMAGED|STATE_DAMAGED)]");

  private static final String NOTHING_THERE = "DATA_MISSING";

  private LostData() {}

  /// What has happened to a member.
  ///
  /// @param code as `status.lastReplacement` has it
  /// @param words to go on after its name
  public record Loss(String code, String words) {}

  /// What proves that a pod's member has lost its data; empty: nothing does.
  public static Optional<Loss> of(ClusterView view, String pod) {
    return Optional.ofNullable(view.pods().get(pod))
        .filter(found -> !found.running() && !found.deleting())
        .flatMap(found -> lastWords(found).or(() -> OutOfReach.of(view, found)));
  }

  /// Whether a member keeps finding nothing where its data should be: its volume is a fresh one.
  public static boolean isVolumeEmpty(ClusterView view, String pod) {
    return Optional.ofNullable(view.pods().get(pod))
        .flatMap(LostData::lastWords)
        .filter(loss -> loss.code().equals(NOTHING_THERE))
        .isPresent();
  }

  /// Whether a member has found its volume empty, but not yet often enough for [#isVolumeEmpty], or is looking again at this moment. A
  /// quorum recovery deletes a running pod, and its restart count and termination message with it.
  public static boolean isVolumeEmptyUnconfirmed(PodView pod) {
    return (pod.restarts() < ATTEMPTS_MIN || pod.running()) && reportsEmptyVolume(pod);
  }

  /// Whether the member's last termination message says that it found no data.
  static boolean reportsEmptyVolume(PodView pod) {
    return reported(pod).filter(loss -> loss.code().equals(NOTHING_THERE)).isPresent();
  }

  private static Optional<Loss> lastWords(PodView pod) {
    return reported(pod).filter(_ -> pod.restarts() >= ATTEMPTS_MIN);
  }

  private static Optional<Loss> reported(PodView pod) {
    return pod.lastError()
        .filter(_ -> !NewerFormat.isReported(pod))
        .flatMap(words -> CODE.matcher(words).results().reduce((_, last) -> last))
        .map(match -> match.group(1))
        .map(code -> new Loss(code, "has lost its data (%s)".formatted(code)));
  }
}
