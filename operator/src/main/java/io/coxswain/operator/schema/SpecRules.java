package io.coxswain.operator.schema;

import io.coxswain.crd.v1alpha1.Messages;
import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.TimingSpec;
import io.coxswain.operator.view.Plane;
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
  static List<String> broken(StoreClusterSpec spec) {
    List<String> broken = new ArrayList<>();
    if (spec.wantedReplicas() % 2 == 0 && !spec.hibernates() && spec.site() == null) {
      broken.add(Messages.REPLICAS_ODD);
    }
    Optional.ofNullable(spec.site()).flatMap(site -> site(spec, site)).ifPresent(broken::add);
    timing(spec.wantedTiming()).ifPresent(broken::add);
    if (!positive(spec.storage().size())) {
      broken.add(Messages.STORAGE_SIZE);
    }
    if (spec.store() != null && spec.store().quota() != null && !positive(spec.store().quota())) {
      broken.add(Messages.QUOTA);
    }
    Optional<PodSpec.Resources> resources = Optional.ofNullable(spec.pod()).map(PodSpec::resources);
    if (resources.filter(SpecRules::above).isPresent()) {
      broken.add(Messages.REQUEST_ABOVE_LIMIT);
    }
    Optional<Quantity> memory =
        resources.map(PodSpec.Resources::limits).map(PodSpec.Amounts::memory);
    if (memory.filter(limit -> above(MEMORY_LIMIT_MIN, limit)).isPresent()) {
      broken.add(Messages.MEMORY_LIMIT_TOO_LOW);
    }
    RequestMemoryRule.broken(spec).ifPresent(broken::add);
    if (variables(spec).anyMatch(SpecRules::isReserved)) {
      broken.add(Messages.RESERVED_VARIABLE);
    }
    if (Stream.of(Plane.values())
        .flatMap(plane -> plane.source(spec).stream())
        .anyMatch(source -> (source.issuerRef() == null) == (source.secretName() == null))) {
      broken.add(Messages.CERTIFICATE_SOURCE);
    }
    return broken;
  }

  private static Optional<String> site(StoreClusterSpec spec, SiteSpec site) {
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

  private static Optional<String> timing(TimingSpec timing) {
    if (timing.wantedMode() == TimingSpec.Mode.FIXED
        && (timing.heartbeatMillis() == null || timing.electionMillis() == null)) {
      return Optional.of(Messages.FIXED_NEEDS_BOTH);
    }
    if (tooClose(timing.heartbeatMillis(), timing.electionMillis())) {
      return Optional.of(Messages.ELECTION_PROPORTION);
    }
    return tooClose(timing.minHeartbeatMillis(), timing.maxElectionMillis())
        ? Optional.of(Messages.BOUNDS_PROPORTION)
        : Optional.empty();
  }

  private static boolean tooClose(@Nullable Integer heartbeat, @Nullable Integer election) {
    return heartbeat != null && election != null && election < 5 * heartbeat;
  }

  private static boolean positive(String quantity) {
    return Quantities.amount(quantity).filter(amount -> amount.signum() > 0).isPresent();
  }

  private static boolean above(PodSpec.Resources resources) {
    PodSpec.Amounts requests = resources.requests();
    PodSpec.Amounts limits = resources.limits();
    return requests != null
        && limits != null
        && (above(requests.cpu(), limits.cpu())
            || above(requests.memory(), limits.memory())
            || above(requests.ephemeralStorage(), limits.ephemeralStorage()));
  }

  private static boolean above(@Nullable Quantity request, @Nullable Quantity limit) {
    return amount(request)
        .filter(asked -> amount(limit).filter(most -> asked.compareTo(most) > 0).isPresent())
        .isPresent();
  }

  private static Optional<BigDecimal> amount(@Nullable Quantity quantity) {
    return Optional.ofNullable(quantity).flatMap(given -> Quantities.amount(given.toString()));
  }
}
