package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.operator.assess.RequiredAuth;
import io.coxswain.operator.assess.membership.LastKnownList;
import io.coxswain.operator.assess.rollout.StoreFlags;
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

/// Builds the genesis ConfigMap, which records the initial members, and the members ConfigMap,
/// which tells a member with an empty volume which cluster to join.
public final class ConfigMaps {
  /// The keys of the two ConfigMaps. The pod template refers to the members ConfigMap's keys by
  /// name.
  static final String INITIAL_CLUSTER = "initial-cluster";

  static final String INITIAL_CLUSTER_STATE = "initial-cluster-state";
  static final String QUORUM_SURVIVORS = "quorum-survivors";
  static final String TAKE_STAGED = "take-staged";
  private static final String TOKEN = "token";
  private static final String CHECKS_CORRUPTION = "checks-corruption";
  private static final String MEMBERS = "members";

  private ConfigMaps() {}

  /// The genesis ConfigMap is immutable, so the API server rejects any change to its data.
  static ConfigMap genesisConfigMap(ClusterView view, List<String> genesis) {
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

  /// A patch that adopts an earlier StoreCluster's genesis ConfigMap. It omits the immutable data.
  static ConfigMap genesisAdoptionPatch(ClusterView view) {
    return new ConfigMapBuilder()
        .withMetadata(Ownership.metadata(view, view.names().genesisConfig()))
        .build();
  }

  /// Whether an object is a ConfigMap patch that changes only ownership.
  public static boolean isAdoptionPatch(HasMetadata object) {
    return object instanceof ConfigMap map && (map.getData() == null || map.getData().isEmpty());
  }

  public static GenesisView parseGenesis(ConfigMap map) {
    return new GenesisView(
        Stream.of(map.getData().getOrDefault(MEMBERS, "").split(",", -1))
            .filter(name -> !name.isBlank())
            .toList(),
        map.getData().getOrDefault(INITIAL_CLUSTER, "").contains("=https://"),
        Boolean.parseBoolean(map.getData().get(CHECKS_CORRUPTION)));
  }

  /// Builds the members ConfigMap. The cluster state is `new` until all initial members have
  /// joined, and `existing` afterwards. It lists the current or else the last known members,
  /// because a recreated pod must find itself in the list. Returns empty, which keeps the existing
  /// ConfigMap, if no members are known.
  static Optional<ConfigMap> membersConfigMap(ClusterView view, List<String> genesis) {
    if (!view.bootstrapped() && !view.spec().joinsSites()) {
      // A member that should start from restored or imported data must never bootstrap an empty
      // cluster.
      boolean withData =
          Restores.bootstrapsWithData(view) || Restores.restoreAwaitingActivation(view).isPresent();
      return Optional.of(membersConfigMap(view, genesis, withData ? "existing" : "new"));
    }
    if (view.membership().isPresent()) {
      return Optional.of(membersConfigMap(view, view.membersByPod().keySet(), "existing"));
    }
    int remembered = LastKnownList.replicasNeeded(view);
    if (remembered > 0) {
      return Optional.of(membersConfigMap(view, possibleMemberPods(view, remembered), "existing"));
    }
    boolean exists = view.object("ConfigMap", view.names().membersConfig()).isPresent();
    // No members are known and there is no leader. Write the ConfigMap only if it is missing or
    // must announce a quorum recovery. Set the cluster state to "existing", so that a former voter
    // cannot bootstrap a second cluster.
    boolean noOpenRecovery = view.status().openRecovery().isEmpty();
    return exists && noOpenRecovery
        ? Optional.empty()
        : Optional.of(membersConfigMap(view, statefulSetPods(view), "existing"));
  }

  /// The pods that may have a member: all pods with an ordinal below `pods`, and the pod of a join
  /// in progress. The last known member list is not enough. It may lack a member that never
  /// started, or one that was added just before the leader was lost.
  private static Collection<String> possibleMemberPods(ClusterView view, int pods) {
    Set<String> names = new TreeSet<>(view.names().pods(pods));
    Optional.ofNullable(view.status().operation())
        .filter(operation -> operation.type() == OperationStatus.Type.ADD_MEMBER)
        .ifPresent(operation -> names.add(operation.member()));
    return names;
  }

  private static ConfigMap membersConfigMap(
      ClusterView view, Collection<String> pods, String state) {
    ClusterNames names = view.names();
    return new ConfigMapBuilder()
        .withMetadata(Ownership.metadata(view, names.membersConfig()))
        .withData(
            Map.of(
                INITIAL_CLUSTER,
                InitialCluster.of(view, pods),
                INITIAL_CLUSTER_STATE,
                state,
                QUORUM_SURVIVORS,
                survivorsFlagValue(view),
                ClusterNames.REQUIRE_AUTH_KEY,
                String.valueOf(RequiredAuth.isRequired(view))))
        .addToData(
            Restores.restoreAwaitingActivation(view)
                .map(restore -> Map.of(TAKE_STAGED, restore.id()))
                .orElse(Map.of()))
        .build();
  }

  /// The value of the store's `--quorum-survivors` flag.
  private static String survivorsFlagValue(ClusterView view) {
    return view.status().knownRecoveries().stream()
        .map(recovery -> recovery.lostClusterId() + "=" + recovery.survivor())
        .collect(Collectors.joining(","));
  }

  private static List<String> statefulSetPods(ClusterView view) {
    return view.names().pods(view.statefulSet().map(StatefulSetView::replicas).orElse(0));
  }
}
