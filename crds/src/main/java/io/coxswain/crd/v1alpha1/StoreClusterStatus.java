package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The state that the operator observed. `genesis` and `operation` record intent instead, and are
/// written before the operator acts on them. The status is not a metrics stream: it is updated when
/// a change matters to users.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = ListMap.class, input = "conditions by type")
@SchemaCustomizer(value = ListMap.class, input = "members by name")
@SchemaCustomizer(value = ListOfNames.class, input = "genesis")
@RecordBuilder
public record StoreClusterStatus(
    @JsonPropertyDescription("The metadata.generation that this status is based on.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("The cluster's conditions. docs/conditions.md lists every reason.")
        @Size(max = 24) @Nullable List<Condition> conditions,
    @JsonPropertyDescription("Label selector of the member pods, for the scale subresource.")
        @LabelSelector
        @Size(max = 512) @Nullable String selector,
    @JsonPropertyDescription("Cluster ID, as etcdctl prints it.") @Size(max = 16) @Nullable String clusterId,
    @JsonPropertyDescription(
            "Whether the cluster has completed bootstrap with all its initial members.")
        @Nullable Boolean bootstrapped,
    @JsonPropertyDescription("Ready and desired members, such as 3/3.") @Size(max = 16) @Nullable String ready,
    @JsonPropertyDescription("Number of member pods that exist.") @StatusReplicas
        @Nullable Integer replicas,
    @JsonPropertyDescription("Number of member pods that are ready.")
        @Nullable Integer readyReplicas,
    @JsonPropertyDescription("Number of voters in the member list.")
        @Nullable Integer votingMembers,
    @JsonPropertyDescription("Number of learners in the member list.") @Nullable Integer learners,
    @JsonPropertyDescription(
            "The initial members that bootstrap the cluster. Recorded before the first pod is"
                + " created.")
        @Size(max = 9) @Nullable List<String> genesis,
    @JsonPropertyDescription("The current leader.") @Nullable LeaderStatus leader,
    @JsonPropertyDescription("Current and target versions of the members.")
        @Nullable VersionStatus version,
    @JsonPropertyDescription("All members, by pod name.") @Size(max = 16) @Nullable List<MemberStatus> members,
    @JsonPropertyDescription("The membership operation in progress, if any.")
        @Nullable OperationStatus operation,
    @JsonPropertyDescription(
            "The current heartbeat interval and election timeout, and the measurements behind"
                + " them.")
        @Nullable TimingStatus timing,
    @JsonPropertyDescription("The most recent replacement of a member that lost its data, if any.")
        @Nullable ReplacementStatus lastReplacement,
    @JsonPropertyDescription("Recent quorum recoveries from a single survivor, oldest first.")
        @Size(max = 4) @Nullable List<RecoveryStatus> recoveries,
    @JsonPropertyDescription(
            "Summary of the backups. Absent without spec.backup. The BackupReady condition reports"
                + " whether they are up to date.")
        @Nullable BackupStatus backup,
    @JsonPropertyDescription("The most recent restore, if any.") @Nullable RestoreStatus restore,
    @JsonPropertyDescription(
            "Progress of the import from etcd. Absent unless the cluster was created with"
                + " spec.import.")
        @JsonProperty("import")
        @Nullable ImportStatus imported,
    @JsonPropertyDescription("Role and replication lag. Absent without spec.standby.")
        @Nullable StandbyStatus standby,
    @JsonPropertyDescription("All sites of the cluster. Absent without spec.site.")
        @Nullable SitesStatus sites,
    @JsonPropertyDescription("The endpoints and Secrets with which clients connect.")
        @Nullable ConnectionStatus connection)
    implements StoreClusterStatusBuilder.With {
  /// The empty status, used until the operator has written one.
  public static final StoreClusterStatus UNWRITTEN = StoreClusterStatusBuilder.builder().build();

  /// The quorum recoveries, oldest first.
  public List<RecoveryStatus> knownRecoveries() {
    return recoveries == null ? List.of() : recoveries;
  }

  /// The value with which a StoreTask's `clusterId` names this cluster.
  ///
  /// @param uid the StoreCluster's UID
  public String idForTasks(String uid) {
    return clusterId == null ? uid : clusterId;
  }

  /// The entries of `connection.users`; empty if there are none.
  public List<ConnectionStatus.User> connectionUsers() {
    return connection == null || connection.users() == null ? List.of() : connection.users();
  }

  /// The quorum recovery in progress, during which the members still belong to the old cluster.
  public Optional<RecoveryStatus> openRecovery() {
    return knownRecoveries().reversed().stream()
        .findFirst()
        .filter(last -> clusterId == null || clusterId.equals(last.lostClusterId()));
  }
}
