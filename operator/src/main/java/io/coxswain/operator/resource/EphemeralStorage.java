package io.coxswain.operator.resource;

import io.coxswain.operator.assess.WantedSpace;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Optional;

/// Sizes the ephemeral storage for the backup agent's working files. The desired Deployment carries
/// the required size only as an annotation. Before the Deployment is applied, dry runs find a
/// resource request that the namespace's policies accept.
public final class EphemeralStorage {
  private static final String RESOURCE = "ephemeral-storage";
  private static final String NEED_ANNOTATION = "coxswain.dev/working-files-mebibytes";

  /// The space for the changes that the agent buffers while the backup storage is unreachable.
  private static final long BUFFER_MEBIBYTES = 1024;

  /// The largest request that GKE Autopilot accepts. A larger one would not fit on a node with a 20
  /// GiB disk either.
  private static final long REQUEST_MEBIBYTES_MAX = 10 * 1024;

  private EphemeralStorage() {}

  /// Annotates the Deployment with the required size, three times the quota plus the buffer, unless
  /// the spec configures scratch space or ephemeral storage.
  static Deployment withRequiredSize(ClusterView view, Deployment agent) {
    PodTemplateSpec pod = agent.getSpec().getTemplate();
    if (!ScratchVolumes.usesWritableLayer(pod.getSpec())
        || !requestAndLimit(pod).equals(Amounts.NONE)) {
      return agent;
    }
    long need = 3 * Math.ceilDiv(WantedSpace.specQuotaBytes(view), 1 << 20) + BUFFER_MEBIBYTES;
    return agent
        .edit()
        .editMetadata()
        .addToAnnotations(NEED_ANNOTATION, "" + need)
        .endMetadata()
        .build();
  }

  /// The pod templates to try, in order; empty if the Deployment has no size annotation. The first
  /// only requests the storage, because a limit can get the agent evicted. The fallback also sets a
  /// limit, to override a LimitRange's smaller default.
  public static List<PodTemplateSpec> candidateTemplates(
      Deployment deployment, PodTemplateSpec pod) {
    String need = deployment.getMetadata().getAnnotations().get(NEED_ANNOTATION);
    if (need == null) {
      return List.of();
    }
    Quantity request = new Quantity(Math.min(Long.parseLong(need), REQUEST_MEBIBYTES_MAX) + "Mi");
    PodTemplateSpec requesting =
        pod.edit()
            .editSpec()
            .editFirstContainer()
            .editResources()
            .addToRequests(RESOURCE, request)
            .endResources()
            .endContainer()
            .endSpec()
            .build();
    return List.of(
        requesting,
        requesting
            .edit()
            .editSpec()
            .editFirstContainer()
            .editResources()
            .addToLimits(RESOURCE, new Quantity(need + "Mi"))
            .endResources()
            .endContainer()
            .endSpec()
            .build());
  }

  /// The ephemeral storage of a pod's first container.
  public record Amounts(Optional<Quantity> request, Optional<Quantity> limit) {
    private static final Amounts NONE = new Amounts(Optional.empty(), Optional.empty());
  }

  public static Amounts requestAndLimit(PodTemplateSpec pod) {
    Optional<ResourceRequirements> resources =
        pod.getSpec().getContainers().stream().findFirst().map(Container::getResources);
    return new Amounts(
        resources.map(found -> found.getRequests().get(RESOURCE)),
        resources.map(found -> found.getLimits().get(RESOURCE)));
  }
}
