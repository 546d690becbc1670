package io.coxswain.operator.controller;

import io.coxswain.operator.resource.ScratchVolumes;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.function.BooleanSupplier;

/// Gives a helper pod an `emptyDir` where an admission policy requires a read-only root file system. Server-side dry runs detect such a policy.
final class HelperAdmission {
  private final KubernetesClient client;

  private enum Verdict {
    ADMITTED,
    REJECTED,
    UNKNOWN
  }

  HelperAdmission(KubernetesClient client) {
    this.client = client;
  }

  Deployment fit(Deployment wanted) {
    PodTemplateSpec template =
        fit(wanted.getMetadata(), wanted.getSpec().getTemplate(), () -> hasEmptyDir(wanted));
    return wanted.edit().editSpec().withTemplate(template).endSpec().build();
  }

  Pod fit(Pod wanted) {
    PodTemplateSpec template =
        fit(
            wanted.getMetadata(),
            new PodTemplateSpec(wanted.getMetadata(), wanted.getSpec()),
            // Both forms fail, or the API server does: every policy accepts a read-only root.
            () -> true);
    return wanted.edit().withMetadata(template.getMetadata()).withSpec(template.getSpec()).build();
  }

  /// @param readOnlyInDoubt decides if the dry runs do not, for example under an exhausted quota
  private PodTemplateSpec fit(
      ObjectMeta object, PodTemplateSpec wanted, BooleanSupplier readOnlyInDoubt) {
    if (!ScratchVolumes.usesWritableLayer(wanted.getSpec())) {
      return wanted;
    }
    Verdict writable = dryRun(object, wanted);
    if (writable == Verdict.ADMITTED) {
      return wanted;
    }
    PodTemplateSpec readOnly = ScratchVolumes.withEmptyDir(wanted);
    boolean required = writable == Verdict.REJECTED && dryRun(object, readOnly) == Verdict.ADMITTED;
    return required || readOnlyInDoubt.getAsBoolean() ? readOnly : wanted;
  }

  private boolean hasEmptyDir(Deployment wanted) {
    Deployment present = client.resource(wanted).get();
    return present != null
        && present.getSpec() != null
        && !ScratchVolumes.usesWritableLayer(present.getSpec().getTemplate().getSpec());
  }

  private Verdict dryRun(ObjectMeta object, PodTemplateSpec template) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withNamespace(object.getNamespace())
            .withGenerateName(object.getName() + "-")
            .withLabels(template.getMetadata().getLabels())
            .withAnnotations(template.getMetadata().getAnnotations())
            .endMetadata()
            .withSpec(template.getSpec())
            .build();
    try {
      Pod admitted = client.resource(pod).dryRun().create();
      // A mutating policy makes the root read-only instead of rejecting the pod.
      return ScratchVolumes.usesWritableLayer(admitted.getSpec())
              == ScratchVolumes.usesWritableLayer(pod.getSpec())
          ? Verdict.ADMITTED
          : Verdict.REJECTED;
    } catch (KubernetesClientException failure) {
      return PodAdmission.REJECTIONS.contains(failure.getCode())
          ? Verdict.REJECTED
          : Verdict.UNKNOWN;
    }
  }
}
