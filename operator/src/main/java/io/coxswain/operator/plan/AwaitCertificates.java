package io.coxswain.operator.plan;

import io.coxswain.operator.certificate.ProvidedCertificates;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.util.Optional;

/// Reports an unusable certificate source. Later rules still run, because members keep the
/// certificates that they already have.
final class AwaitCertificates implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(2);

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    return checkSources(situation.view());
  }

  static Optional<Decision> checkSources(ClusterView view) {
    return ProvidedCertificates.findProblem(view)
        .map(problem ->
            problem.pending()
                ? new Decision.Wait(Reason.CERTIFICATE_NOT_ISSUED, problem.message(), RECHECK)
                : new Decision.Blocked(Reason.CERTIFICATE_UNUSABLE, problem.message()));
  }
}
