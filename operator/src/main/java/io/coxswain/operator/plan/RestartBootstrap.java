package io.coxswain.operator.plan;

import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.assess.MadeFrom;
import io.coxswain.operator.assess.WantedVersion;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.VolumeView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Lets a corrected spec take effect while the first members have not all joined: an image that does not
/// exist, a storage class that does not exist, more CPU than any node has. Pods are made anew; a volume on
/// which one of them may have written is kept and serves the next one.
final class RestartBootstrap {
  private static final Duration RECHECK = Duration.ofSeconds(1);

  private RestartBootstrap() {}

  /// Takes away what was made from another spec; empty: it is the present one.
  static Optional<Decision> leave(ClusterView view, StatefulSetView present) {
    if (view.hasFormed()) {
      return Optional.empty();
    }
    if (present.deleting()) {
      return Optional.of(waiting("waiting for the pods of the previous spec to terminate"));
    }
    return present
        .madeFrom()
        .filter(made -> !made.equals(MadeFrom.fingerprint(view.spec())))
        .map(_ ->
            new Decision.Act(
                new Step.DeleteStatefulSet(present),
                Reason.BOOTSTRAPPING,
                "the spec changed before all initial members joined; restarting the bootstrap"));
  }

  /// What has to be settled before a StatefulSet is made in the place of another; empty: nothing.
  ///
  /// @param wanted what the spec says now
  static Optional<Decision> prepare(ClusterView view, List<String> genesis, VersionStatus wanted) {
    if (view.hasFormed()) {
      return Optional.empty();
    }
    return relatch(view, genesis, wanted).or(() -> reclaim(view));
  }

  /// Writes a corrected image into status; empty: it stands there.
  static Optional<Decision> relatch(ClusterView view, List<String> genesis, VersionStatus wanted) {
    if (!WantedVersion.same(wanted, view.status().version())) {
      return Optional.of(
          new Decision.Act(
              new Step.LatchBirth(genesis, wanted),
              Reason.BOOTSTRAPPING,
              "the initial members will run " + wanted.image()));
    }
    return Optional.empty();
  }

  private static Optional<Decision> reclaim(ClusterView view) {
    Optional<VolumeView> unbound =
        view.volumes().values().stream()
            .filter(volume -> view.owns(volume) && !volume.bound())
            .findFirst();
    if (unbound.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        view.pods().isEmpty() && !unbound.get().deleting()
            ? new Decision.Act(
                new Step.DeleteVolume(unbound.get()),
                Reason.BOOTSTRAPPING,
                "PVC %s was never bound; recreating it".formatted(unbound.get().name()))
            : waiting("waiting for PVC %s to be deleted".formatted(unbound.get().name())));
  }

  private static Decision waiting(String message) {
    return new Decision.Wait(Reason.BOOTSTRAPPING, message, RECHECK);
  }
}
