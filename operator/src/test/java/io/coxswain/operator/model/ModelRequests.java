package io.coxswain.operator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.RefusedObjects;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.observe.ApiErrors;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Carries the operator's writes to Kubernetes and to the members, and injects their faults.
public final class ModelRequests {
  /// Carries every write but those of the sites' record.
  public ModelWire wire = ModelWire.sound();

  public ModelWire recordWire = ModelWire.sound();

  /// Whether the running reconcile uses cached objects.
  public boolean cachedRead;

  /// The time of the latest view whose objects were all applied.
  public long appliedViewMillis;

  private final ModelCluster cluster;
  private @Nullable ClusterView view;

  /// The planned step, until its first write.
  private Optional<Step> planned = Optional.empty();

  ModelRequests(ModelCluster cluster) {
    this.cluster = cluster;
  }

  public void onPlanned(ClusterView from, RefusedObjects refused, Decision decision) {
    view = from;
    planned = decision instanceof Decision.Act act ? Optional.of(act.step()) : Optional.empty();
    if (refused.errors().isEmpty()) {
      appliedViewMillis = from.upMillis();
    }
  }

  ClusterView view() {
    return Objects.requireNonNull(view);
  }

  /// Sends a step's request to a member.
  public <T> MemberCallResult<T> call(Supplier<MemberCallResult<T>> request) {
    try {
      return send(_ -> true, request);
    } catch (KubernetesClientException failure) {
      return failure.getCode() > 0
          ? new MemberCallResult.Refused<>(
              MemberCallResult.Refusal.OTHER, ApiErrors.describe(failure))
          : new MemberCallResult.Unreachable<>("the response was lost");
    }
  }

  /// @param partOf the steps that this write can belong to
  <T> T send(Predicate<Step> partOf, Supplier<T> write) {
    Optional<Step> step = planned.filter(partOf);
    planned = Optional.empty();
    return (step.orElse(null) instanceof Step.UpdateSites ? recordWire : wire)
        .carry(() -> {
          step.ifPresent(this::admit);
          return write.get();
        });
  }

  private void admit(Step step) {
    assertThat(cachedRead).as("a step is based on a cached read").isFalse();
    cluster.acts.demandNotPaused(step);
    if (cluster.refuses.test(step)) {
      throw refusal("refused as ever");
    }
    cluster.workload.check(step, view());
  }

  static KubernetesClientException refusal(String message) {
    return new KubernetesClientException(
        new StatusBuilder().withCode(409).withMessage(message).build());
  }
}
