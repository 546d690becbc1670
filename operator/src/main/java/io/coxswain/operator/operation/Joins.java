package io.coxswain.operator.operation;

import io.coxswain.api.retry.Backoff;
import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.OperationStatus.FailedJoins;
import io.coxswain.operator.assess.PodTrouble;
import io.coxswain.operator.assess.membership.UnreachableLearner;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.SiteUrls;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Tracks the attempts to add a member. A failed attempt is aborted, because a learner that never
/// starts would block all other changes. The next attempt follows after an exponential backoff.
public final class Joins {
  private static final Backoff BACKOFF = new Backoff(Duration.ofMinutes(1), Duration.ofHours(1));
  private static final int WHY_CHARACTERS_MAX = 512;

  private Joins() {}

  /// The running operation that adds this pod's member, if there is one.
  public static Optional<OperationStatus> currentAttempt(ClusterView view, String pod) {
    return Optional.ofNullable(view.status().operation())
        .filter(operation -> operation.type() == OperationStatus.Type.ADD_MEMBER)
        .filter(operation -> operation.member().equals(pod));
  }

  public static boolean isOverdue(ClusterView view, OperationStatus join, Duration deadline) {
    return Instant.parse(join.startedAt()).plus(deadline).isBefore(view.now());
  }

  /// Marks the join attempt as failed, so that its learner and PVC are removed. The PVC cannot be
  /// reused: it may hold the old learner's ID, which would stop the next learner from starting, or
  /// it may be tied to nodes without spare capacity.
  public static OperationStatus markFailed(
      ClusterView view, OperationStatus join, MemberReport.Listed learner) {
    FailedJoins before = join.failedJoins();
    int count = before == null ? 1 : before.count() + 1;
    String why = failureReason(view, join.member());
    return join.withAttempts(0)
        .withLeaving(Removals.newRemovalRecord(view, join.member(), learner.memberId()))
        .withFailedJoins(
            new FailedJoins(
                count,
                Operations.timestamp(view.now().plus(BACKOFF.after(count))),
                why.length() > WHY_CHARACTERS_MAX ? why.substring(0, WHY_CHARACTERS_MAX) : why));
  }

  /// The record of the failed join attempts, while the operator is backing off from them. Empty if
  /// no attempt has failed or the retry has started.
  public static Optional<FailedJoins> pendingBackoff(OperationStatus join) {
    return Optional.ofNullable(join.failedJoins())
        .filter(
            failed -> Instant.parse(join.startedAt()).isBefore(Instant.parse(failed.retryAt())));
  }

  public static OperationStatus nextAttempt(ClusterView view, OperationStatus join) {
    return join.withStartedAt(Operations.timestamp(view.now())).withAttempts(0).withLeaving(null);
  }

  /// Why a learner has not joined.
  public static String failureReason(ClusterView view, String pod) {
    return UnreachableLearner.describe(view)
        .or(() -> PodTrouble.whyNotRunning(view, pod))
        .or(() ->
            Optional.ofNullable(view.pods().get(pod))
                .flatMap(PodView::lastError)
                .map(PodTrouble::describeTermination))
        .orElse(
            "its container is running, but the leader has no contact with it"
                + view.site()
                    .map(_ ->
                        " at %s; check spec.site.peerURL".formatted(SiteUrls.desiredUrl(view, pod)))
                    .orElse(""));
  }
}
