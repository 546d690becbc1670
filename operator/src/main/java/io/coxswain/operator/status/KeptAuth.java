package io.coxswain.operator.status;

import io.coxswain.operator.assess.RequiredAuth;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.user.UnlistedUsers;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Reports that `spec.auth` is missing from a cluster whose users the operator has managed.
final class KeptAuth {
  private KeptAuth() {}

  static Optional<Finding> check(ClusterView view) {
    boolean hasUsers =
        view.lastKnownAuth()
            .filter(store -> !UnlistedUsers.kept(view, store).isEmpty())
            .isPresent();
    if (view.spec().auth() != null || !(hasUsers || RequiredAuth.isRequired(view))) {
      return Optional.empty();
    }
    String kept =
        "spec.auth is missing, so the operator keeps the users and their Secrets: put"
            + " spec.auth back with its users";
    return Optional.of(
        RequiredAuth.isInForce(view)
            ? Finding.ofTrue(
                Reason.AUTH_KEPT,
                kept + ". Authentication stays on until spec.auth.enabled is false")
            : Finding.ofFalse(
                Reason.AUTH_KEPT,
                kept + ". Authentication is off; to delete the users, give spec.auth none"));
  }
}
