package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the operator saw. Facts, never intentions, except `genesis` and `operation`, which are
/// written before the operator acts on them. Not a metrics stream: it is written when something a
/// person acts on has changed.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = ListMap.class, input = "conditions by type")
@SchemaCustomizer(value = ListMap.class, input = "members by name")
@SchemaCustomizer(value = ListOfNames.class, input = "genesis")
public record StoreClusterStatus(
    @JsonPropertyDescription("The metadata.generation that this status speaks of.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("What is well and what is not; docs/conditions.md lists every reason.")
        @Size(max = 16) @Nullable List<Condition> conditions,
    @JsonPropertyDescription("The label selector of the members' pods, for the scale subresource.")
        @LabelSelector
        @Size(max = 512) @Nullable String selector,
    @JsonPropertyDescription("The store's cluster id, as etcdctl prints it.") @Size(max = 16) @Nullable String clusterId,
    @JsonPropertyDescription("Whether the cluster has once worked with all its first members.")
        @Nullable Boolean bootstrapped,
    @JsonPropertyDescription("Ready members of wanted members, such as 3/3.") @Size(max = 16) @Nullable String ready,
    @JsonPropertyDescription("Pods that exist.") @StatusReplicas @Nullable Integer replicas,
    @JsonPropertyDescription("Pods that are ready.") @Nullable Integer readyReplicas,
    @JsonPropertyDescription("Voters in the store's member list.") @Nullable Integer votingMembers,
    @JsonPropertyDescription("Learners in the store's member list.") @Nullable Integer learners,
    @JsonPropertyDescription(
            "The members the cluster was born with; written before the first pod, never changed.")
        @Size(max = 9) @Nullable List<String> genesis,
    @JsonPropertyDescription("The member that leads.") @Nullable LeaderStatus leader,
    @JsonPropertyDescription("What the members run.") @Nullable VersionStatus version,
    @JsonPropertyDescription("Every member, by pod name.") @Size(max = 16) @Nullable List<MemberStatus> members,
    @JsonPropertyDescription("The change in flight; absent at rest.")
        @Nullable OperationStatus operation,
    @JsonPropertyDescription("Heartbeat and election timeouts, and why.")
        @Nullable TimingStatus timing,
    @JsonPropertyDescription(
            "The last member that lost its data and was replaced; absent: none was.")
        @Nullable ReplacementStatus lastReplacement,
    @JsonPropertyDescription(
            "Quorums that were lost for good and recovered from one survivor, the last one at the"
                + " end; absent: none was.")
        @Size(max = 4) @Nullable List<RecoveryStatus> recoveries,
    @JsonPropertyDescription(
            "Absent without spec.backup. The condition BackupReady tells how current they are.")
        @Nullable BackupStatus backup,
    @JsonPropertyDescription("The last restore; absent: there was none.")
        @Nullable RestoreStatus restore,
    @JsonPropertyDescription("Absent unless the cluster was born with spec.import.")
        @JsonProperty("import")
        @Nullable ImportStatus imported) {
  /// Nothing was written yet.
  public static final StoreClusterStatus UNWRITTEN =
      new StoreClusterStatus(
          null, null, null, null, null, null, null, null, null, null, null, null, null, null, null,
          null, null, null, null, null, null);

  /// The quorums that were recovered, the last one at the end; empty: none was.
  public List<RecoveryStatus> knownRecoveries() {
    return recoveries == null ? List.of() : recoveries;
  }

  /// The recovery of a quorum that is on its way: the members still belong to the cluster that was lost.
  public Optional<RecoveryStatus> openRecovery() {
    return knownRecoveries().reversed().stream()
        .findFirst()
        .filter(last -> clusterId == null || clusterId.equals(last.lostClusterId()));
  }

  /// The same with other conditions.
  public StoreClusterStatus withConditions(List<Condition> others) {
    return new StoreClusterStatus(
        observedGeneration,
        others,
        selector,
        clusterId,
        bootstrapped,
        ready,
        replicas,
        readyReplicas,
        votingMembers,
        learners,
        genesis,
        leader,
        version,
        members,
        operation,
        timing,
        lastReplacement,
        recoveries,
        backup,
        restore,
        imported);
  }
}
