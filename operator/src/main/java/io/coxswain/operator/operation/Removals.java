package io.coxswain.operator.operation;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.OperationStatus.Leaving;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.VolumeView;
import java.util.Objects;
import java.util.Optional;

/// Tracks the removal of a member and its PVC.
///
/// The PVC is deleted only if its UID was recorded in the status before the member was removed. A
/// manual removal or manual quorum recovery therefore deletes no PVC, because the user may still
/// need its data.
public final class Removals {
  private Removals() {}

  /// The record to write before a removal that also deletes the member's PVC.
  public static Leaving newRemovalRecord(ClusterView view, String pod, MemberId member) {
    return new Leaving(
        member.toString(),
        Optional.ofNullable(view.volumes().get(view.names().volume(pod)))
            .filter(view::owns)
            .map(VolumeView::uid)
            .orElse(null));
  }

  /// Whether no member has a higher ordinal. Scaling a StatefulSet down removes only the highest
  /// ordinals.
  public static boolean hasHighestOrdinal(ClusterView view, String pod) {
    int ordinal = view.names().ordinal(pod).orElse(0);
    return view.membersByPod().keySet().stream()
        .allMatch(member -> view.names().ordinal(member).orElse(0) <= ordinal);
  }

  /// The next step in removing a member: record the intent, transfer leadership if it leads, and
  /// then remove it.
  ///
  /// @param intent the operation to record in the status
  /// @param why the end of the message, such as `it will rejoin with a new volume`
  public static Decision planNextStep(
      Situation situation, OperationStatus intent, Reason reason, String why) {
    ClusterView view = situation.view();
    String pod = intent.member();
    MemberId id = Objects.requireNonNull(situation.members().get(pod)).memberId();
    if (!isRecorded(view, intent)) {
      return new Decision.Act(
          new Step.BeginOperation(intent),
          reason,
          "preparing to remove %s: %s".formatted(pod, why));
    }
    return view.confirmedLeader().orElseThrow().report().memberId().equals(id)
        ? LeaderTransfer.planAwayFrom(situation, id, reason, "it is removed")
        : new Decision.Act(
            new Step.RemoveMember(pod, id, view.membership().orElseThrow().index()),
            reason,
            "removing %s: %s".formatted(pod, why));
  }

  /// Whether the status records this removal, including the PVC's current UID. The PVC may have
  /// been recreated since the intent was written.
  public static boolean isRecorded(ClusterView view, OperationStatus intent) {
    return Optional.ofNullable(view.status().operation())
        .filter(present -> present.type() == intent.type())
        .filter(present -> present.member().equals(intent.member()))
        .filter(present -> Objects.equals(present.leaving(), intent.leaving()))
        .isPresent();
  }

  /// The member and PVC that the status records as being removed.
  public static Optional<Leaving> recordedRemoval(ClusterView view) {
    return Optional.ofNullable(view.status().operation()).map(OperationStatus::leaving);
  }

  /// Whether the member has been removed, but its pod or PVC still has to be deleted.
  public static boolean awaitingCleanup(ClusterView view, OperationStatus operation) {
    Leaving leaving = operation.leaving();
    if (leaving == null
        || isInMemberList(view, leaving)
        || view.membersByPod().containsKey(operation.member())) {
      return false;
    }
    boolean pod =
        hasHighestOrdinal(view, operation.member()) && view.pods().containsKey(operation.member());
    return pod || volumeToDelete(view, operation).isPresent();
  }

  /// The current operation, if its member has been removed but the pod or PVC remains.
  public static Optional<OperationStatus> awaitingCleanup(ClusterView view) {
    return Optional.ofNullable(view.status().operation())
        .filter(operation -> awaitingCleanup(view, operation));
  }

  /// Whether the operation removes this member ID, as opposed to a successor in the same pod.
  public static boolean isLeaving(OperationStatus operation, MemberId member) {
    Leaving leaving = operation.leaving();
    return leaving != null && leaving.memberId().equals(member.toString());
  }

  /// Whether the member has been removed and the cleanup is complete.
  static boolean isComplete(ClusterView view, OperationStatus operation) {
    Leaving leaving = operation.leaving();
    return leaving != null && !isInMemberList(view, leaving) && !awaitingCleanup(view, operation);
  }

  /// The PVC to delete with the member; empty if it is already deleted or is retained. The PVC of
  /// a member whose data differed is deleted only on request, because it may be the correct copy.
  public static Optional<VolumeView> volumeToDelete(ClusterView view, OperationStatus operation) {
    Leaving leaving = operation.leaving();
    return leaving == null
        ? Optional.empty()
        : Optional.ofNullable(view.volumes().get(view.names().volume(operation.member())))
            .filter(volume -> volume.uid().equals(leaving.volumeUid()))
            .filter(volume ->
                volume.differingMember().isEmpty()
                    || operation.type() == OperationStatus.Type.REPLACE_ON_REQUEST);
  }

  private static boolean isInMemberList(ClusterView view, Leaving leaving) {
    return view.membersByPod().values().stream()
        .anyMatch(member -> member.memberId().toString().equals(leaving.memberId()));
  }
}
