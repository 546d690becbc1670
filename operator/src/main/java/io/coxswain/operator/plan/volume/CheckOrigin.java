package io.coxswain.operator.plan.volume;

import io.coxswain.operator.assess.volume.Origins;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Records where adopted volumes come from (see [Origins]). It leaves this StoreCluster's own
/// members to [EndIsolation], copies to [CopiedVolumes], and restored ones to [RestoredVolumes].
public final class CheckOrigin implements Rule {

  private static final Duration RECHECK = Duration.ofSeconds(1);

  /// The time within which a healthy member responds after its pod is created.
  private static final Duration START_MAX = Duration.ofMinutes(1);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    return stopCopiedPod(situation.view()).or(() -> checkVolumes(situation.view()));
  }

  /// Deletes the pods that a tool has copied with their volumes. They are not isolated, and with TLS
  /// they cannot report until the kubelet has given them a new certificate.
  private static Optional<Decision> stopCopiedPod(ClusterView view) {
    return view.pods().values().stream()
        .filter(pod ->
            pod.copied()
                && !pod.deleting()
                && view.statefulSet().isEmpty()
                && view.spec().storage().adopts())
        .findFirst()
        .map(pod ->
            stepDecision(
                new Step.DeletePod(pod),
                "deleting pod %s, which was copied from another namespace".formatted(pod.name())));
  }

  private static Optional<Decision> checkVolumes(ClusterView view) {
    List<VolumeView> unconfirmed = Origins.unconfirmed(view);
    if (unconfirmed.isEmpty()) {
      return Optional.empty();
    }
    if (Restores.hasReplacedCopy(view)) {
      // The other PVCs keep their member IDs, so no new member starts from them.
      return Optional.of(
          confirm(unconfirmed.getFirst(), "a new cluster replaces the copy on PVC %s"));
    }
    if (Restores.runningRestore(view).isPresent()) {
      return Optional.empty();
    }
    List<VolumeView> unknown =
        unconfirmed.stream().filter(volume -> !Origins.isCopy(volume)).toList();
    boolean compares = RestoredVolumes.needComparison(view);
    if (compares && view.statefulSet().isEmpty()) {
      // The bootstrap creates an isolated StatefulSet first.
      return recordCopy(view, unknown);
    }
    return recordCopy(view, unknown)
        .or(() -> compares ? RestoredVolumes.planNextStep(view) : Optional.empty())
        .or(() -> confirmOwn(view, unknown))
        .or(() -> awaitReports(view, unknown))
        .or(() ->
            Origins.copies(view).isEmpty()
                ? confirmSilent(view, unknown)
                : CopiedVolumes.planNextStep(view));
  }

  private static Optional<Decision> recordCopy(ClusterView view, List<VolumeView> unknown) {
    return unknown.stream()
        .flatMap(volume ->
            Origins.reportedCopy(view, volume.pod()).stream()
                .map(copy ->
                    stepDecision(
                        new Step.RecordOrigin(volume, Optional.of(copy)),
                        "PVC %s holds data of %s"
                            .formatted(volume.name(), copy.origin().describe()))))
        .findFirst();
  }

  private static Optional<Decision> confirmOwn(ClusterView view, List<VolumeView> unknown) {
    return unknown.stream()
        .filter(volume -> Origins.hasReported(view, volume.pod()))
        .findFirst()
        .map(volume -> confirm(volume, "PVC %s holds this cluster's own data"));
  }

  private static Optional<Decision> awaitReports(ClusterView view, List<VolumeView> unknown) {
    return unknown.stream()
        .flatMap(volume -> Stream.ofNullable(view.pods().get(volume.pod())))
        .filter(pod ->
            !pod.deleting() && pod.lastError().isEmpty() && !view.isUnresponsiveFor(pod, START_MAX))
        .findFirst()
        .map(pod ->
            new Decision.Wait(
                Reason.BOOTSTRAPPING,
                "waiting for %s to report which cluster its adopted volume comes from"
                    .formatted(pod.name()),
                RECHECK));
  }

  /// Accepts the volumes whose members cannot start, once another member has proved to be this
  /// cluster's own. Until then the later rules run, so that a spec can be corrected or a backup
  /// restored.
  private static Optional<Decision> confirmSilent(ClusterView view, List<VolumeView> unknown) {
    return view.pods().keySet().stream()
        .filter(pod -> Origins.hasReported(view, pod) && Origins.reportedCopy(view, pod).isEmpty())
        .findFirst()
        .map(pod ->
            confirm(
                unknown.getFirst(),
                "accepting PVC %s, because " + pod + " holds this cluster's own data"));
  }

  private static Decision confirm(VolumeView volume, String format) {
    return stepDecision(
        new Step.RecordOrigin(volume, Optional.empty()), format.formatted(volume.name()));
  }

  private static Decision stepDecision(Step step, String message) {
    return new Decision.Act(step, Reason.BOOTSTRAPPING, message);
  }

  @Override
  public boolean stopsLaterRules() {
    return true;
  }
}
