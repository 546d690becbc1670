package io.coxswain.operator.schema;

import io.coxswain.crd.v1alpha1.Messages;
import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.TimingSpec;
import io.coxswain.operator.view.CertificatePlane;
import io.coxswain.operator.view.Quantities;
import io.coxswain.operator.view.SiteUrls;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Rechecks the CRD's cross-field CEL rules, because a spec may have been stored under an older
/// CRD. It covers only the rules whose violation would make the operator fail or do harm.
final class SpecRules {
  private static final Quantity MEMORY_LIMIT_MIN = new Quantity(PodSpec.MEMORY_LIMIT_MIN);

  private SpecRules() {}

  /// One message per violated rule.
  static List<String> violations(StoreClusterSpec spec) {
    List<String> violations = new ArrayList<>();
    if (spec.wantedReplicas() % 2 == 0 && !spec.hibernates() && spec.site() == null) {
      violations.add(Messages.REPLICAS_ODD);
    }
    Optional.ofNullable(spec.site())
        .flatMap(site -> checkSite(spec, site))
        .ifPresent(violations::add);
    checkTiming(spec.wantedTiming()).ifPresent(violations::add);
    if (!isPositive(spec.storage().size())) {
      violations.add(Messages.STORAGE_SIZE);
    }
    if (spec.store() != null && spec.store().quota() != null && !isPositive(spec.store().quota())) {
      violations.add(Messages.QUOTA);
    }
    Optional<PodSpec.Resources> resources = Optional.ofNullable(spec.pod()).map(PodSpec::resources);
    if (resources.filter(SpecRules::exceedsLimit).isPresent()) {
      violations.add(Messages.REQUEST_ABOVE_LIMIT);
    }
    Optional<Quantity> memory =
        resources.map(PodSpec.Resources::limits).map(PodSpec.Amounts::memory);
    if (memory.filter(limit -> exceedsLimit(MEMORY_LIMIT_MIN, limit)).isPresent()) {
      violations.add(Messages.MEMORY_LIMIT_TOO_LOW);
    }
    RequestMemoryRule.violation(spec).ifPresent(violations::add);
    if (variables(spec).anyMatch(SpecRules::isReserved)) {
      violations.add(Messages.RESERVED_VARIABLE);
    }
    if (Stream.of(CertificatePlane.values())
        .flatMap(plane -> plane.source(spec).stream())
        .anyMatch(source -> (source.issuerRef() == null) == (source.secretName() == null))) {
      violations.add(Messages.CERTIFICATE_SOURCE);
    }
    return violations;
  }

  private static Optional<String> checkSite(StoreClusterSpec spec, SiteSpec site) {
    if (spec.tls() == null || spec.tls().plaintextAllowed()) {
      return Optional.of(Messages.SITE_NEEDS_TLS);
    }
    if (spec.wantedReplicas() == 0 && !site.leaves()) {
      return Optional.of(Messages.SITE_HIBERNATES);
    }
    return SiteUrls.areValid(site) ? Optional.empty() : Optional.of(Messages.SITE_PEER_URL);
  }

  private static Stream<PodSpec.Variable> variables(StoreClusterSpec spec) {
    return Optional.ofNullable(spec.pod()).map(PodSpec::env).stream().flatMap(List::stream);
  }

  private static boolean isReserved(PodSpec.Variable variable) {
    return variable.name().matches("POD_NAME|ETCD_(?!LOG_LEVEL$|METRICS$)(?s:.*)");
  }

  private static Optional<String> checkTiming(TimingSpec timing) {
    if (timing.wantedMode() == TimingSpec.Mode.FIXED
        && (timing.heartbeatMillis() == null || timing.electionMillis() == null)) {
      return Optional.of(Messages.FIXED_NEEDS_BOTH);
    }
    if (isElectionTimeoutTooShort(timing.heartbeatMillis(), timing.electionMillis())) {
      return Optional.of(Messages.ELECTION_PROPORTION);
    }
    return isElectionTimeoutTooShort(timing.minHeartbeatMillis(), timing.maxElectionMillis())
        ? Optional.of(Messages.BOUNDS_PROPORTION)
        : Optional.empty();
  }

  private static boolean isElectionTimeoutTooShort(
      @Nullable Integer heartbeat, @Nullable Integer election) {
    return heartbeat != null && election != null && election < 5 * heartbeat;
  }

  private static boolean isPositive(String quantity) {
    return Quantities.parseAmount(quantity).filter(amount -> amount.signum() > 0).isPresent();
  }

  private static boolean exceedsLimit(PodSpec.Resources resources) {
    PodSpec.Amounts requests = resources.requests();
    PodSpec.Amounts limits = resources.limits();
    return requests != null
        && limits != null
        && (exceedsLimit(requests.cpu(), limits.cpu())
            || exceedsLimit(requests.memory(), limits.memory())
            || exceedsLimit(requests.ephemeralStorage(), limits.ephemeralStorage()));
  }

  private static boolean exceedsLimit(@Nullable Quantity request, @Nullable Quantity limit) {
    return amount(request)
        .filter(asked -> amount(limit).filter(most -> asked.compareTo(most) > 0).isPresent())
        .isPresent();
  }

  private static Optional<BigDecimal> amount(@Nullable Quantity quantity) {
    return Optional.ofNullable(quantity).flatMap(given -> Quantities.parseAmount(given.toString()));
  }
}
