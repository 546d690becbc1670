package io.coxswain.operator.plan;

import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.assess.KeptTls;
import io.coxswain.operator.assess.PlaintextExposure;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterView;
import java.util.Optional;

/// Reports a part of the spec that is not applied because it would open the store. It blocks no other
/// rule.
final class ReportRefusedPlaintext implements Rule {
  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    // The CRD lets spec.tls come back in one step while the reason is TlsKept.
    Reason kept = view.spec().tls() == null ? Reason.TLS_KEPT : Reason.PLAINTEXT_REFUSED;
    return KeptTls.reason(view)
        .<Decision>map(why -> new Decision.Blocked(kept, why.message()))
        .or(() ->
            describeLoadBalancer(view)
                .map(why -> new Decision.Blocked(Reason.PLAINTEXT_REFUSED, why)));
  }

  /// A cluster that is changing to TLS needs no report, because it gets the load balancer afterwards.
  private static Optional<String> describeLoadBalancer(ClusterView view) {
    return Optional.of(
            "the operator creates no load balancer that takes plaintext from the whole internet:"
                + " accept only TLS (docs/security.md), "
                + PlaintextExposure.RESTRICT_LOAD_BALANCER)
        .filter(_ ->
            PlaintextExposure.holdsBackLoadBalancer(view)
                && Encryption.wantedTransport(view).acceptsPlaintextClients());
  }
}
