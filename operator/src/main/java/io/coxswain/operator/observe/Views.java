package io.coxswain.operator.observe;

import com.google.common.collect.Maps;
import io.coxswain.crd.v1alpha1.SecretTemplateSpec;
import io.coxswain.operator.schema.CertManagerCertificate;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ContainerFingerprint;
import io.coxswain.operator.view.LoadBalancers;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.OwnContainer;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.TemplateMark;
import io.coxswain.operator.view.Transport;
import io.coxswain.operator.view.UserAnnotations;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Converts Kubernetes objects to views, which hold only the fields that planning needs.
final class Views {
  private static final Pattern ADVERTISED_NAMESPACE =
      Pattern.compile("--advertise-client-urls=https?://[^.]+\\.[^.]+-peers\\.([^.]+)\\.svc:");

  private Views() {}

  static StatefulSetView of(StatefulSet set) {
    Optional<Map<String, String>> template = templateAnnotations(set);
    Optional<PersistentVolumeClaim> claimTemplate =
        Optional.ofNullable(set.getSpec().getVolumeClaimTemplates()).orElse(List.of()).stream()
            .findFirst();
    Optional<PersistentVolumeClaimSpec> claim = claimTemplate.map(PersistentVolumeClaim::getSpec);
    return new StatefulSetView(
        set.getMetadata().getUid(),
        set.getMetadata().getResourceVersion(),
        set.getSpec().getReplicas(),
        mapValue(set.getMetadata().getAnnotations(), ClusterNames.MADE_FROM_ANNOTATION),
        parseTemplateMark(template.orElse(null)),
        ContainerFingerprint.container(set).map(Container::getImage).orElse(""),
        mapValue(template.orElse(null), ClusterNames.CONTAINER_ANNOTATION)
            .filter(given -> !ContainerFingerprint.ofStatefulSet(set).equals(Optional.of(given)))
            .isPresent(),
        Serialization.asJson(set.getSpec().getTemplate()),
        mapValue(set.getMetadata().getAnnotations(), ClusterNames.VOLUMES_ANNOTATION),
        claim.map(PersistentVolumeClaimSpec::getStorageClassName),
        claim.map(VolumeViews::requestedBytes).orElse(0L),
        claimTemplate
            .map(PersistentVolumeClaim::getMetadata)
            .flatMap(metadata ->
                mapValue(metadata.getAnnotations(), ClusterNames.VOLUME_SETTINGS_ANNOTATION)),
        set.getMetadata().getDeletionTimestamp() != null);
  }

  private static Optional<Map<String, String>> templateAnnotations(StatefulSet set) {
    return Optional.ofNullable(set.getSpec().getTemplate())
        .map(PodTemplateSpec::getMetadata)
        .map(ObjectMeta::getAnnotations);
  }

  static PodView of(Pod pod) {
    Optional<ContainerStatus> container = OwnContainer.status(pod);
    boolean ready =
        Optional.ofNullable(pod.getStatus())
            .map(status -> status.getConditions())
            .orElse(List.of())
            .stream()
            .anyMatch(condition ->
                condition.getType().equals("Ready") && condition.getStatus().equals("True"));
    return new PodView(
        pod.getMetadata().getName(),
        pod.getMetadata().getUid(),
        Optional.ofNullable(pod.getSpec()).map(spec -> spec.getNodeName()),
        Optional.ofNullable(pod.getStatus()).map(status -> status.getPodIP()),
        container.map(ContainerStatus::getState).map(ContainerState::getRunning).isPresent(),
        ready,
        pod.getMetadata().getDeletionTimestamp() != null,
        container.map(ContainerStatus::getRestartCount).orElse(0),
        container.flatMap(Views::lastError),
        parseTemplateMark(pod.getMetadata().getAnnotations()),
        isCopied(pod),
        arguments(pod).anyMatch(argument -> argument.startsWith(PodView.CRL_FLAG)));
  }

  private static Stream<String> arguments(Pod pod) {
    return Stream.ofNullable(pod.getSpec())
        .flatMap(spec -> spec.getContainers().stream())
        .flatMap(container -> container.getArgs().stream());
  }

  private static boolean isCopied(Pod pod) {
    return arguments(pod)
        .map(ADVERTISED_NAMESPACE::matcher)
        .anyMatch(
            found -> found.lookingAt() && !found.group(1).equals(pod.getMetadata().getNamespace()));
  }

  private static TemplateMark parseTemplateMark(
      @org.jspecify.annotations.Nullable Map<String, String> annotations) {
    return new TemplateMark(
        mapValue(annotations, ClusterNames.REVISION_ANNOTATION).orElse(""),
        mapValue(annotations, ClusterNames.RESTARTED_AT_ANNOTATION).orElse(""),
        Transport.fromAnnotations(annotations).orElse(Transport.PLAINTEXT));
  }

  /// Whether the pod template, a pod or a PVC is annotated with a transport that accepts TLS.
  static boolean anyAcceptsTls(
      Optional<StatefulSet> set, List<Pod> pods, List<PersistentVolumeClaim> volumes) {
    return set.filter(found ->
            parseTemplateMark(templateAnnotations(found).orElse(null)).transport().acceptsTls())
            .isPresent()
        || Stream.<HasMetadata>concat(pods.stream(), volumes.stream())
            .map(object -> parseTemplateMark(object.getMetadata().getAnnotations()))
            .anyMatch(mark -> mark.transport().acceptsTls());
  }

  private static Optional<String> lastError(ContainerStatus container) {
    return Optional.ofNullable(container.getLastState())
        .flatMap(last -> Optional.ofNullable(last.getTerminated()))
        .map(TerminationMessage::of);
  }

  static ObjectView of(ClusterNames names, HasMetadata object, String hashAnnotation) {
    return new ObjectView(
        object.getKind(),
        object.getMetadata().getName(),
        object.getMetadata().getUid(),
        object.getMetadata().getResourceVersion(),
        controllerUid(object).or(() -> retainedSecretOwnerUid(object)),
        isOrphan(names, object.getMetadata()),
        mapValue(object.getMetadata().getAnnotations(), hashAnnotation),
        containerArguments(object),
        object instanceof ConfigMap map && map.getData() != null ? map.getData() : Map.of(),
        object instanceof Service service ? loadBalancerHosts(service) : List.of(),
        object instanceof Service service && isPublicLoadBalancer(service),
        mapValue(object.getMetadata().getAnnotations(), ClusterNames.POD_TEMPLATE_ANNOTATION),
        Optional.of(object.getMetadata())
            .filter(found ->
                object instanceof Secret && names.userOfSecret(found.getName()).isPresent())
            .map(found ->
                new SecretTemplateSpec(
                    found.getLabels(),
                    Maps.filterKeys(found.getAnnotations(), key -> !key.equals(hashAnnotation)))));
  }

  private static boolean isPublicLoadBalancer(Service service) {
    ServiceSpec spec = service.getSpec();
    return spec != null
        && LoadBalancers.isPublic(
            spec.getType(),
            spec.getLoadBalancerSourceRanges(),
            service.getMetadata().getAnnotations());
  }

  private static List<String> loadBalancerHosts(Service service) {
    return Stream.ofNullable(service.getStatus())
        .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
        .flatMap(balancer -> balancer.getIngress().stream())
        .flatMap(ingress -> Stream.of(ingress.getHostname(), ingress.getIp()))
        .filter(host -> host != null && !host.isEmpty())
        .sorted()
        .toList();
  }

  /// The `minAvailable` of the PDB among these objects; empty until the PDB's status is up to date.
  /// Until then the API server refuses all evictions.
  static Optional<Integer> minAvailable(List<HasMetadata> objects) {
    return objects.stream()
        .filter(PodDisruptionBudget.class::isInstance)
        .map(PodDisruptionBudget.class::cast)
        .findFirst()
        .filter(budget ->
            budget.getStatus() != null
                && Objects.equals(
                    budget.getStatus().getObservedGeneration(),
                    budget.getMetadata().getGeneration()))
        .map(budget -> budget.getSpec().getMinAvailable())
        .map(IntOrString::getIntVal);
  }

  private static List<String> containerArguments(HasMetadata object) {
    return object instanceof Deployment deployment
        ? deployment.getSpec().getTemplate().getSpec().getContainers().stream()
            .flatMap(container -> container.getArgs().stream())
            .toList()
        : List.of();
  }

  private static Optional<String> retainedSecretOwnerUid(HasMetadata object) {
    return object instanceof Secret
        ? mapValue(object.getMetadata().getLabels(), ClusterNames.OWNER_UID_LABEL)
        : Optional.empty();
  }

  /// Whether an object has no owner and is labelled for this cluster. Its name alone is ambiguous:
  /// the clusters `config` and `config-client` both need a Secret `config-client-ca`.
  private static boolean isOrphan(ClusterNames names, ObjectMeta metadata) {
    return Optional.ofNullable(metadata.getOwnerReferences()).orElse(List.of()).isEmpty()
        && mapValue(metadata.getLabels(), ClusterNames.CLUSTER_LABEL)
            .equals(Optional.of(names.name()));
  }

  static UserAnnotations annotations(HasMetadata cluster) {
    Map<String, String> annotations = cluster.getMetadata().getAnnotations();
    return new UserAnnotations(
        // The user may have copied the ID from any tool, so normalize it to the format of MemberId.
        mapValue(annotations, ClusterNames.ACCEPT_CLUSTER_ID_ANNOTATION)
            .map(id -> id.strip().toLowerCase(Locale.ROOT).replaceFirst("^(0x)?0*(?=.)", "")),
        mapValue(annotations, ClusterNames.RESTART_ANNOTATION),
        mapValue(annotations, ClusterNames.START_ANYWAY_ANNOTATION)
            .filter(uid -> uid.equals(cluster.getMetadata().getUid()))
            .isPresent());
  }

  static Optional<String> controllerUid(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getOwnerReferences()).orElse(List.of()).stream()
        .filter(reference -> Boolean.TRUE.equals(reference.getController()))
        .map(OwnerReference::getUid)
        .findFirst();
  }

  static Optional<String> mapValue(
      @org.jspecify.annotations.Nullable Map<String, String> map, String key) {
    return map == null ? Optional.empty() : Optional.ofNullable(map.get(key));
  }

  /// Collects the provided certificate Secrets, and the cert-manager Certificates that are not
  /// ready.
  ///
  /// @param clusterObjects the cluster's objects, including its Certificates
  static CertificateSources certificateSources(
      List<HasMetadata> secrets, List<HasMetadata> clusterObjects) {
    Map<String, String> pending = new HashMap<>();
    for (HasMetadata object : clusterObjects) {
      if (object instanceof CertManagerCertificate certificate) {
        certificate
            .pendingReason()
            .ifPresent(why -> pending.put(object.getMetadata().getName(), why));
      }
    }
    return new CertificateSources(SecretView.byName(secrets), pending);
  }
}
