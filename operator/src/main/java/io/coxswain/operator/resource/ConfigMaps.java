package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.LastKnownList;
import io.coxswain.operator.assess.StoreFlags;
import io.coxswain.operator.backup.Restores;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.GenesisView;
import io.coxswain.operator.view.StatefulSetView;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The birth certificate, and what a member with an empty volume is told about whom to join.
public final class ConfigMaps {
  /// Keys; the pod template reads those of the members' map.
  static final String INITIAL_CLUSTER = "initial-cluster";

  static final String INITIAL_CLUSTER_STATE = "initial-cluster-state";
  static final String QUORUM_SURVIVORS = "quorum-survivors";
  static final String TAKE_STAGED = "take-staged";
  private static final String TOKEN = "token";
  private static final String CHECKS_CORRUPTION = "checks-corruption";
  private static final String MEMBERS = "members";

  private ConfigMaps() {}

  /// Written once, never changed: Kubernetes itself refuses a change.
  static ConfigMap genesis(ClusterView view, List<String> genesis) {
    return new ConfigMapBuilder()
        .withMetadata(Ownership.metadata(view, view.names().genesisConfig()))
        .withImmutable(true)
        .withData(
            Map.of(
                MEMBERS, String.join(",", genesis),
                INITIAL_CLUSTER, InitialCluster.of(view, genesis),
                CHECKS_CORRUPTION, String.valueOf(StoreFlags.checksCorruptionByDefault(view)),
                TOKEN, view.uid()))
        .build();
  }

  /// The one of an earlier StoreCluster with its new owner. Its data can't be changed, so nothing is said of them.
  static ConfigMap takenGenesis(ClusterView view) {
    return new ConfigMapBuilder()
        .withMetadata(Ownership.metadata(view, view.names().genesisConfig()))
        .build();
  }

  /// Whether an object only names the owner of data that stay as they are.
  public static boolean isTaken(HasMetadata object) {
    return object instanceof ConfigMap map && (map.getData() == null || map.getData().isEmpty());
  }

  /// What a genesis ConfigMap says.
  public static GenesisView genesisOf(ConfigMap map) {
    return new GenesisView(
        Stream.of(map.getData().getOrDefault(MEMBERS, "").split(",", -1))
            .filter(name -> !name.isBlank())
            .toList(),
        map.getData().getOrDefault(INITIAL_CLUSTER, "").contains("=https://"),
        Boolean.parseBoolean(map.getData().get(CHECKS_CORRUPTION)));
  }

  /// `new` only until the first members have all joined; from then on `existing`, with the list as
  /// it is, or as it was known last: a pod that is raised for a remembered member must find itself in
  /// it. Empty: nothing is known, so what stands there stays.
  static Optional<ConfigMap> members(ClusterView view, List<String> genesis) {
    if (!view.bootstrapped() && !view.spec().joinsSites()) {
      // One that is to have data must never found a cluster without them.
      boolean withData = view.spec().bringsData() || Restores.toStartFrom(view).isPresent();
      return Optional.of(members(view, genesis, withData ? "existing" : "new"));
    }
    if (view.membership().isPresent()) {
      return Optional.of(members(view, view.membersByPod().keySet(), "existing"));
    }
    int remembered = LastKnownList.pods(view);
    if (remembered > 0) {
      return Optional.of(members(view, withNewcomer(view, remembered), "existing"));
    }
    boolean there =
        view.objects().stream()
            .anyMatch(object ->
                object.kind().equals("ConfigMap")
                    && object.name().equals(view.names().membersConfig()));
    // Status is lost, and somebody deleted it while nobody leads. In doubt "existing": a member
    // that has
    // voted before must not found a second cluster.
    boolean told = view.status().openRecovery().isEmpty();
    return there && told
        ? Optional.empty()
        : Optional.of(members(view, podsThereAre(view), "existing"));
  }

  /// All that the StatefulSet is raised to: what is remembered may lack a member that never started. Another one may have been added just before
  /// nobody could be asked any more.
  private static Collection<String> withNewcomer(ClusterView view, int pods) {
    Set<String> names = new TreeSet<>(view.names().pods(pods));
    Optional.ofNullable(view.status().operation())
        .filter(operation -> operation.type() == OperationStatus.Type.ADD_MEMBER)
        .ifPresent(operation -> names.add(operation.member()));
    return names;
  }

  private static ConfigMap members(ClusterView view, Collection<String> pods, String state) {
    ClusterNames names = view.names();
    return new ConfigMapBuilder()
        .withMetadata(Ownership.metadata(view, names.membersConfig()))
        .withData(
            Map.of(
                INITIAL_CLUSTER, InitialCluster.of(view, pods),
                INITIAL_CLUSTER_STATE, state,
                QUORUM_SURVIVORS, survivors(view)))
        .addToData(
            Restores.toStartFrom(view)
                .map(restore -> Map.of(TAKE_STAGED, restore.id()))
                .orElse(Map.of()))
        .build();
  }

  /// As the store's `--quorum-survivors` has it.
  private static String survivors(ClusterView view) {
    return view.status().knownRecoveries().stream()
        .map(recovery -> recovery.lostClusterId() + "=" + recovery.survivor())
        .collect(Collectors.joining(","));
  }

  private static List<String> podsThereAre(ClusterView view) {
    return view.names().pods(view.statefulSet().map(StatefulSetView::replicas).orElse(0));
  }
}
