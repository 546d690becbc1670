package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The requested one-time operation.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value =
        "[has(self.moveLeader), has(self.restart), has(self.replaceMember),"
            + " has(self.recoverQuorum), has(self.restore), has(self.finishImport),"
            + " has(self.promote), has(self.giveUpSite), has(self.takeOwnership),"
            + " has(self.endTurn), has(self.fence), has(self.revoke)].exists_one(named, named)",
    message = Messages.TASK_ACT)
@ValidationRule(value = "self == oldSelf", message = Messages.TASK_FIXED)
@RecordBuilder
public record StoreTaskSpec(
    @JsonPropertyDescription("Name of the target StoreCluster, in the same namespace.")
        @Required
        @Size(min = 1, max = 40) @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$") String cluster,
    @JsonPropertyDescription("Transfers leadership to another member.")
        @Nullable MoveLeader moveLeader,
    @JsonPropertyDescription(
            "Performs a rolling restart, with the leader last. Unhealthy members restart first."
                + " Every other restart waits until all members are healthy.")
        @Nullable Restart restart,
    @JsonPropertyDescription(
            "Deletes one member's data and replaces it with a new member that replicates from the"
                + " others. Also works if the member's node is permanently lost.")
        @Nullable ReplaceMember replaceMember,
    @JsonPropertyDescription(
            "Recovers from permanent quorum loss by restarting one survivor as a single-member"
                + " cluster. Writes that only the other members had are lost.")
        @Nullable RecoverQuorum recoverQuorum,
    @JsonPropertyDescription(
            "Time limit in seconds, counted from the task's creation. The operator starts no"
                + " further step after it. Default: 600, or one day for a restore.")
        @Min(1) @Max(86_400) @Nullable Integer deadlineSeconds,
    @JsonPropertyDescription(
            "Stops all members and restores the cluster from a backup, or from before a failed"
                + " entry. The previous data stays on the volumes.")
        @Nullable RestoreSpec restore,
    @JsonPropertyDescription(
            "Switches over from the etcd in spec.import: etcd stops accepting writes, and this"
                + " cluster starts accepting them.")
        @Nullable FinishImport finishImport,
    @JsonPropertyDescription(
            "Makes this standby the primary, and the primary its standby. No write is lost unless"
                + " force is set.")
        @Nullable Promote promote,
    @JsonPropertyDescription(
            "Removes the members of a permanently lost site, and stops trusting its CAs. The other"
                + " sites must have a quorum.")
        @Nullable OtherSite giveUpSite,
    @JsonPropertyDescription(
            "Makes this site the owner, whose spec sets the users, limits, timing, quota and"
                + " backups of all sites.")
        @Nullable TakeOwnership takeOwnership,
    @JsonPropertyDescription(
            "Ends the turn of a site whose operator is down. Make sure first that no node is"
                + " drained there, because its PodDisruptionBudget may still allow an eviction.")
        @Nullable OtherSite endTurn,
    @JsonPropertyDescription(
            "If both clusters of a pair are primaries, makes this one reject writes. The other one"
                + " does not receive its data.")
        @Nullable Fence fence,
    @JsonPropertyDescription(
            "Revokes the client certificates and generated passwords of a leaked Secret, and"
                + " replaces them. Its clients are disconnected until they load the new contents.")
        @Nullable Revoke revoke,
    @JsonPropertyDescription(
            "The status.clusterId of the cluster that the task is meant for, in quotes. The"
                + " operator rejects the task if the cluster has another ID. While the cluster has"
                + " none, give the StoreCluster's UID. Required for restore, recoverQuorum,"
                + " giveUpSite and a forced promote. Default: any cluster with this name.")
        @Size(max = 36) @Pattern("^([0-9a-f]{1,16}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$") @Nullable String clusterId)
    implements StoreTaskSpecBuilder.With {

  private static final int DEADLINE_SECONDS = 600;

  /// Whether the task could discard the data of a later cluster with the same name.
  public boolean needsClusterId() {
    return restore != null
        || recoverQuorum != null
        || giveUpSite != null
        || (promote != null && Boolean.TRUE.equals(promote.force()));
  }

  /// Transfers leadership to a member, or to the best candidate if `to` is null.
  public static StoreTaskSpec moveLeader(String cluster, @Nullable String to) {
    return on(cluster).moveLeader(new MoveLeader(to)).build();
  }

  /// Restarts these members, or all if `members` is null.
  public static StoreTaskSpec restart(String cluster, @Nullable List<String> members) {
    return on(cluster).restart(new Restart(members)).build();
  }

  /// Replaces a member and its volume.
  public static StoreTaskSpec replaceMember(String cluster, String member) {
    return on(cluster).replaceMember(new ReplaceMember(member)).build();
  }

  /// Recovers a lost quorum from one member, which the operator picks if `survivor` is null.
  public static StoreTaskSpec recoverQuorum(
      String cluster, @Nullable String survivor, @Nullable List<String> abandonSites) {
    return on(cluster).recoverQuorum(new RecoverQuorum(survivor, abandonSites)).build();
  }

  /// Restores the cluster from a backup.
  public static StoreTaskSpec restore(String cluster, RestoreSpec restore) {
    return on(cluster).restore(restore).build();
  }

  /// Ends an import from etcd.
  public static StoreTaskSpec finishImport(String cluster, @Nullable Boolean allowFewerMembers) {
    return on(cluster).finishImport(new FinishImport(allowFewerMembers)).build();
  }

  /// Promotes a standby.
  public static StoreTaskSpec promote(String cluster, @Nullable Boolean force) {
    return on(cluster).promote(StoreTaskSpecPromoteBuilder.builder().force(force).build()).build();
  }

  /// Creates a task that fences a cluster (makes it reject writes) when both clusters of a
  /// primary-standby pair act as the primary.
  public static StoreTaskSpec fence(String cluster, String clusterId) {
    return on(cluster).fence(new Fence(clusterId)).build();
  }

  /// Removes the members of a lost site.
  public static StoreTaskSpec giveUpSite(String cluster, String site) {
    return on(cluster).giveUpSite(new OtherSite(site)).build();
  }

  /// Makes this site the owner, whose spec sets the cluster-wide settings.
  public static StoreTaskSpec takeOwnership(String cluster, @Nullable Boolean acceptDifferences) {
    return on(cluster).takeOwnership(new TakeOwnership(acceptDifferences)).build();
  }

  /// Ends another site's turn, the lock that lets one site at a time stop a voter.
  public static StoreTaskSpec endTurn(String cluster, String site) {
    return on(cluster).endTurn(new OtherSite(site)).build();
  }

  /// Revokes and replaces the credentials in a Secret.
  public static StoreTaskSpec revoke(String cluster, String secretName) {
    return on(cluster).revoke(new Revoke(secretName)).build();
  }

  private static StoreTaskSpecBuilder on(String cluster) {
    return StoreTaskSpecBuilder.builder().cluster(cluster);
  }

  /// Transfers leadership.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record MoveLeader(
      @JsonPropertyDescription(
              "The member to transfer leadership to, such as config-1. Default: the voter with the"
                  + " most up-to-date Raft log.")
          @Size(min = 1, max = 64) @Nullable String to)
      implements StoreTaskSpecMoveLeaderBuilder.With {}

  /// Restarts members.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record Restart(
      @JsonPropertyDescription("The members to restart, such as config-1. Default: all members.")
          @Size(min = 1, max = 9) @Nullable List<@Size(min = 1, max = 64) String> members)
      implements StoreTaskSpecRestartBuilder.With {}

  /// Replaces a member.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record ReplaceMember(
      @JsonPropertyDescription("The member to replace, such as config-1. Its volume is deleted.")
          @Required
          @Size(min = 1, max = 64) String member)
      implements StoreTaskSpecReplaceMemberBuilder.With {}

  /// Recovers a lost quorum.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record RecoverQuorum(
      @JsonPropertyDescription(
              "The member to recover from, such as config-1. Default: the member with the most"
                  + " up-to-date Raft log.")
          @Size(min = 1, max = 64) @Nullable String survivor,
      @JsonPropertyDescription(
              "With spec.site: the names of all other sites, to confirm that their members are"
                  + " stopped permanently. If they are only cut off, the recovery creates a second"
                  + " cluster.")
          @Size(max = 16) @Nullable List<@Size(max = 63) String> abandonSites)
      implements StoreTaskSpecRecoverQuorumBuilder.With {}

  /// Names another site of the cluster.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record OtherSite(
      @JsonPropertyDescription("Name of the site.")
          @Required
          @Size(max = 63) @Pattern(SiteSpec.NAME) String site)
      implements StoreTaskSpecOtherSiteBuilder.With {}

  /// Makes a site the owner, whose spec sets the cluster-wide settings.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record TakeOwnership(
      @JsonPropertyDescription(
              "Whether to go ahead although this site's auth, timing, store or backup settings"
                  + " differ from the last owner's. Users that this site's spec lacks are deleted."
                  + " Default: false.")
          @Nullable Boolean acceptDifferences)
      implements StoreTaskSpecTakeOwnershipBuilder.With {}

  /// Ends an import.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record FinishImport(
      @JsonPropertyDescription(
              "Whether to switch over before all members have joined. Default: false.")
          @Nullable Boolean allowFewerMembers)
      implements StoreTaskSpecFinishImportBuilder.With {}

  /// Promotes a standby.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record Promote(
      @JsonPropertyDescription(
              "Whether to promote without the primary. Its writes that were not replicated are"
                  + " lost. Default: false.")
          @Nullable Boolean force,
      @JsonPropertyDescription(
              "Whether to switch over although this cluster's spec differs from the primary's users"
                  + " or limits. Users that it lacks are kept. Default: false.")
          @Nullable Boolean acceptDifferences,
      @JsonPropertyDescription(
              "With force: whether to promote this cluster although it is fenced. All writes of its"
                  + " successor are lost. Default: false.")
          @Nullable Boolean unfence)
      implements StoreTaskSpecPromoteBuilder.With {

    /// Whether to promote without the primary.
    public boolean forces() {
      return Boolean.TRUE.equals(force);
    }
  }

  /// Makes a cluster reject writes when both clusters of a primary-standby pair act as the primary.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record Fence(
      @JsonPropertyDescription(
              "The cluster's status.clusterId, so that the task has no effect in the other site.")
          @Required
          @Size(min = 1, max = 16) String clusterId)
      implements StoreTaskSpecFenceBuilder.With {}

  /// Revokes the credentials in a Secret.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record Revoke(
      @JsonPropertyDescription("The Secret: NAME-user-USER, NAME-root or NAME-client-tls.")
          @Required
          @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) String secretName)
      implements StoreTaskSpecRevokeBuilder.With {}

  /// A short description of the requested operation, or an empty string if none is set.
  public String act() {
    if (moveLeader != null) {
      return act("moveLeader", moveLeader.to());
    }
    if (restart != null) {
      return act("restart", restart.members() == null ? null : String.join(" ", restart.members()));
    }
    if (recoverQuorum != null) {
      return act("recoverQuorum", recoverQuorum.survivor());
    }
    if (restore != null) {
      return act("restore", restore.from() == null ? null : restore.from().backup());
    }
    if (finishImport != null) {
      return "finishImport";
    }
    if (promote != null) {
      return act("promote", promote.forces() ? "force" : null);
    }
    if (fence != null) {
      return act("fence", fence.clusterId());
    }
    if (revoke != null) {
      return act("revoke", revoke.secretName());
    }
    if (giveUpSite != null) {
      return act("giveUpSite", giveUpSite.site());
    }
    if (endTurn != null) {
      return act("endTurn", endTurn.site());
    }
    if (takeOwnership != null) {
      return "takeOwnership";
    }
    return replaceMember == null ? "" : act("replaceMember", replaceMember.member());
  }

  private static String act(String name, @Nullable String about) {
    return about == null ? name : name + " " + about;
  }

  /// Whether exactly one operation is set.
  public boolean hasOneAct() {
    return Stream.of(
                moveLeader,
                restart,
                replaceMember,
                recoverQuorum,
                restore,
                finishImport,
                promote,
                giveUpSite,
                takeOwnership,
                endTurn,
                fence,
                revoke)
            .filter(Objects::nonNull)
            .count()
        == 1;
  }

  /// The task's deadline, counted from its creation, with the default filled in.
  public Duration wantedDeadline() {
    if (deadlineSeconds == null && restore != null) {
      return Duration.ofDays(1);
    }
    return Duration.ofSeconds(deadlineSeconds == null ? DEADLINE_SECONDS : deadlineSeconds);
  }
}
