package io.coxswain.operator.multisite;

import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.assess.ByteSize;
import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.assess.MadeFrom;
import io.coxswain.operator.assess.rollout.PodRevision;
import io.coxswain.operator.resource.ConfigMaps;
import io.coxswain.operator.resource.DesiredObjects;
import io.coxswain.operator.resource.StatefulSets;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Fingerprint;
import io.coxswain.operator.view.GenesisView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.TemplateMark;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The API server and the controllers of one site.
final class SiteKubernetes {
  private static final int DRAIN_RETRY_SECONDS = 5;

  final SortedMap<String, StorePod> pods = new TreeMap<>();

  /// By pod.
  final SortedMap<String, StoreVolume> volumes = new TreeMap<>();

  final Map<ObjectView.Key, ObjectView> objects = new LinkedHashMap<>();
  final Map<String, SecretView> secrets = new HashMap<>();
  Map<String, String> membersConfig = Map.of();
  Optional<GenesisView> genesis = Optional.empty();
  Optional<StatefulSetView> statefulSet = Optional.empty();
  int startSeconds = 3;

  /// The interval at which kubelets refresh mounted Secrets.
  int mountSeconds = 10;

  /// Whether an admission webhook rejects changes of the PodDisruptionBudget.
  boolean rejectsBudget;

  private final ModelSite site;
  private List<String> flags = List.of();
  private Optional<PodDisruptionBudgetSpec> budget = Optional.empty();
  private boolean budgetObserved;

  SiteKubernetes(ModelSite site) {
    this.site = site;
  }

  SecretView peerSecret() {
    return Objects.requireNonNull(secrets.get(site.names.peerSecret()));
  }

  /// Empty until the disruption controller has seen the latest change.
  Optional<Integer> minAvailable() {
    return budget.filter(_ -> budgetObserved).map(spec -> spec.getMinAvailable().getIntVal());
  }

  /// Returns the new resourceVersion.
  String apply(HasMetadata object) {
    ObjectView.Key key = DesiredObjects.key(object);
    String version = "rv-" + site.world.nextId();
    objects.put(
        key,
        new ObjectView(
            key.kind(),
            key.name(),
            "uid-of-" + key.name(),
            version,
            Optional.of(site.uid),
            object.getMetadata().getOwnerReferences().isEmpty(),
            Optional.of(Fingerprint.of(object)),
            List.of()));
    switch (object) {
      case Secret secret -> secrets.put(key.name(), SecretView.of(secret));
      case ConfigMap map when key.name().equals(site.names.genesisConfig()) ->
          genesis = Optional.of(ConfigMaps.genesisOf(map));
      case ConfigMap map -> membersConfig = map.getData();
      case PodDisruptionBudget changed when !budget.equals(Optional.of(changed.getSpec())) -> {
        budget = Optional.of(changed.getSpec());
        budgetObserved = false;
        site.world.note(
            site.name + ": minAvailable " + changed.getSpec().getMinAvailable().getIntVal());
      }
      default -> {}
    }
    return version;
  }

  boolean delete(ObjectView.Key key) {
    switch (key.kind()) {
      case "PodDisruptionBudget" -> budget = Optional.empty();
      case "Secret" -> secrets.remove(key.name());
      default -> {}
    }
    return objects.remove(key) != null;
  }

  /// Creates the StatefulSet, or replaces its pod template.
  void setTemplate(ClusterView view, int replicas) {
    VersionStatus version = Objects.requireNonNull(view.status().version());
    flags = StatefulSets.template(view, version, "").getSpec().getContainers().getFirst().getArgs();
    statefulSet =
        Optional.of(
            new StatefulSetView(
                "uid-of-set",
                "1",
                replicas,
                Optional.of(MadeFrom.fingerprint(view.spec())),
                new TemplateMark(PodRevision.of(view), "", Encryption.wanted(view)),
                version.image(),
                false,
                true,
                Optional.of(MadeFrom.storageFingerprint(view.spec())),
                Optional.empty(),
                ByteSize.parse(view.spec().storage().size()),
                false));
  }

  void resize(int replicas) {
    statefulSet =
        statefulSet.map(set ->
            new StatefulSetView(
                set.uid(),
                set.resourceVersion(),
                replicas,
                set.madeFrom(),
                set.template(),
                set.image(),
                false,
                true,
                set.volumesFrom(),
                set.storageClass(),
                set.volumeBytes(),
                false));
  }

  /// The eviction API.
  boolean evict(StorePod pod) {
    boolean allowed =
        pod.isPending()
            || pod.isTerminating()
            || budget.map(spec -> allows(spec, pod)).orElse(true);
    if (allowed) {
      site.world.note(pod.name + " is evicted");
      pod.terminate();
    }
    return allowed;
  }

  private boolean allows(PodDisruptionBudgetSpec spec, StorePod pod) {
    int desired = spec.getMinAvailable().getIntVal();
    long healthy = pods.values().stream().filter(one -> one.ready && !one.isTerminating()).count();
    boolean unreadyMayGo =
        spec.getUnhealthyPodEvictionPolicy().equals("AlwaysAllow")
            || (desired > 0 && healthy >= desired);
    return (!pod.ready && unreadyMayGo) || (budgetObserved && healthy > desired);
  }

  void tick() {
    budgetObserved = true;
    if (site.world.now % DRAIN_RETRY_SECONDS == 0) {
      pods.values().stream()
          .filter(pod -> pod.draining && !pod.isTerminating())
          .forEach(pod ->
              site.world.reached.add(evict(pod) ? RarePath.DRAIN_ALLOWED : RarePath.DRAIN_REFUSED));
    }
    statefulSet.ifPresent(this::keepPods);
    pods.values().forEach(StorePod::tick);
  }

  private void keepPods(StatefulSetView set) {
    List<String> wanted = site.names.pods(set.replicas());
    pods.values().stream().filter(pod -> !wanted.contains(pod.name)).forEach(StorePod::terminate);
    pods.values().stream().filter(StorePod::isGone).forEach(StorePod::stop);
    pods.values().removeIf(StorePod::isGone);
    volumes
        .values()
        .removeIf(volume -> volume.deletedAt.isPresent() && !pods.containsKey(volume.pod));
    for (String name : wanted) {
      StoreVolume volume = volumes.computeIfAbsent(name, _ -> new StoreVolume(site, name, set));
      pods.computeIfAbsent(name, _ -> new StorePod(site, volume, set.template(), flags));
    }
  }
}
