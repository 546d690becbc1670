package io.coxswain.operator.controller;

import io.coxswain.operator.resource.EphemeralStorage;
import io.coxswain.operator.resource.ScratchVolumes;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Adapts a backup, restore, import or replicator pod to the namespace's admission policies, which
/// this class detects with server-side dry runs. The pod gets an `emptyDir` if a read-only root
/// file system is required, and requests ephemeral storage if the policies allow that.
final class AuxiliaryPodAdmission {
  private final KubernetesClient client;

  private enum Verdict {
    ADMITTED,
    REJECTED,
    UNKNOWN
  }

  AuxiliaryPodAdmission(KubernetesClient client) {
    this.client = client;
  }

  Deployment adaptToPolicies(Deployment wanted) {
    PodTemplateSpec template =
        adaptToPolicies(
            wanted.getMetadata(), wanted.getSpec().getTemplate(), () -> hasEmptyDir(wanted));
    PodTemplateSpec sized =
        EphemeralStorage.candidateTemplates(wanted, template).stream()
            .filter(candidate -> isAdmitted(wanted, candidate))
            .findFirst()
            .orElse(template);
    return wanted.edit().editSpec().withTemplate(sized).endSpec().build();
  }

  /// Whether a dry run admits the candidate template.
  ///
  /// The dry run can be inconclusive, because the backup agent's running pod may itself exhaust a
  /// ResourceQuota. The candidate then counts as admitted only if it requests the same ephemeral
  /// storage as the current template.
  private boolean isAdmitted(Deployment wanted, PodTemplateSpec candidate) {
    try {
      client.resource(buildPod(wanted.getMetadata(), candidate)).dryRun().create();
      return true;
    } catch (KubernetesClientException failure) {
      return !PodAdmission.isDefiniteRejection(failure)
          && currentTemplate(wanted)
              .map(EphemeralStorage::requestAndLimit)
              .equals(Optional.of(EphemeralStorage.requestAndLimit(candidate)));
    }
  }

  Pod adaptToPolicies(Pod wanted) {
    PodTemplateSpec template =
        adaptToPolicies(
            wanted.getMetadata(),
            new PodTemplateSpec(wanted.getMetadata(), wanted.getSpec()),
            // If the dry runs are inconclusive, use a read-only root, which every policy accepts.
            () -> true);
    return wanted.edit().withMetadata(template.getMetadata()).withSpec(template.getSpec()).build();
  }

  /// @param readOnlyIfInconclusive the fallback if the dry runs are inconclusive, for example under an
  ///     exhausted quota
  private PodTemplateSpec adaptToPolicies(
      ObjectMeta object, PodTemplateSpec wanted, BooleanSupplier readOnlyIfInconclusive) {
    if (!ScratchVolumes.usesWritableLayer(wanted.getSpec())) {
      return wanted;
    }
    Verdict writable = dryRun(object, wanted);
    if (writable == Verdict.ADMITTED) {
      return wanted;
    }
    PodTemplateSpec readOnly = ScratchVolumes.withEmptyDir(wanted);
    boolean required = writable == Verdict.REJECTED && dryRun(object, readOnly) == Verdict.ADMITTED;
    return required || readOnlyIfInconclusive.getAsBoolean() ? readOnly : wanted;
  }

  private boolean hasEmptyDir(Deployment wanted) {
    return currentTemplate(wanted)
        .filter(pod -> !ScratchVolumes.usesWritableLayer(pod.getSpec()))
        .isPresent();
  }

  private Optional<PodTemplateSpec> currentTemplate(Deployment wanted) {
    return Optional.ofNullable(client.resource(wanted).get())
        .map(Deployment::getSpec)
        .map(DeploymentSpec::getTemplate);
  }

  private static Pod buildPod(ObjectMeta object, PodTemplateSpec template) {
    return new PodBuilder()
        .withNewMetadata()
        .withNamespace(object.getNamespace())
        .withGenerateName(object.getName() + "-")
        .withLabels(template.getMetadata().getLabels())
        .withAnnotations(template.getMetadata().getAnnotations())
        .endMetadata()
        .withSpec(template.getSpec())
        .build();
  }

  private Verdict dryRun(ObjectMeta object, PodTemplateSpec template) {
    Pod pod = buildPod(object, template);
    try {
      Pod admitted = client.resource(pod).dryRun().create();
      // A mutating policy may admit the pod but make its root file system read-only. The pod could
      // then not write its working files, so treat that change as a rejection.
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
