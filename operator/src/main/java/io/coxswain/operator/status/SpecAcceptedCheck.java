package io.coxswain.operator.status;

import io.coxswain.operator.assess.PrunedFields;
import io.coxswain.operator.assess.TransportChoice;
import io.coxswain.operator.assess.rollout.VersionGuard;
import io.coxswain.operator.backup.BackupSchedule;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.tenant.TenantPlan;
import java.util.Optional;

/// `SpecAccepted`: is the spec valid, and can the operator apply it?
final class SpecAcceptedCheck implements ConditionCheck {
  @Override
  public String type() {
    return "SpecAccepted";
  }

  @Override
  public Finding check(StatusInput input) {
    Optional<String> pruned = PrunedFields.describe(input.view());
    if (pruned.isPresent()) {
      return Finding.ofFalse(Reason.FIELDS_PRUNED, pruned.get());
    }
    if (!input.view().specProblems().isEmpty()) {
      return Finding.ofFalse(Reason.SPEC_INVALID, String.join("; ", input.view().specProblems()));
    }
    Optional<String> backup = BackupSchedule.validationError(input.view());
    if (backup.isPresent()) {
      return Finding.ofFalse(Reason.SPEC_INVALID, backup.get());
    }
    Optional<String> version = VersionGuard.refusalReason(input.view());
    if (version.isPresent()) {
      return Finding.ofFalse(Reason.VERSION_REFUSED, version.get());
    }
    return input.decision() instanceof Decision.Blocked(Reason reason, String message)
            && (reason == Reason.NAME_TAKEN
                || reason == Reason.VERSION_REFUSED
                || reason == Reason.TRANSPORT_NOT_CHOSEN
                || reason == Reason.TLS_KEPT
                || reason == Reason.PLAINTEXT_REFUSED
                || reason == Reason.LIMITS_CONFLICT)
        ? Finding.ofFalse(reason, message)
        : TransportChoice.warning(input.view())
            .map(why -> Finding.ofTrue(Reason.TRANSPORT_NOT_CHOSEN, why))
            .or(() ->
                TenantPlan.postponementReason(input.view())
                    .map(why -> Finding.ofTrue(Reason.LIMITS_PENDING, why)))
            .orElseGet(() -> Finding.ofTrue(Reason.SPEC_ACCEPTED, "the spec is valid"));
  }
}
