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
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What somebody asks for, once.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value =
        "[has(self.moveLeader), has(self.restart), has(self.replaceMember),"
            + " has(self.recoverQuorum), has(self.restore),"
            + " has(self.finishImport), has(self.promote)].exists_one(named, named)",
    message = Messages.TASK_ACT)
@ValidationRule(value = "self == oldSelf", message = Messages.TASK_FIXED)
public record StoreTaskSpec(
    @JsonPropertyDescription("Name of the target StoreCluster, in the same namespace.")
        @Required
        @Size(min = 1, max = 40) @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$") String cluster,
    @JsonPropertyDescription("Transfers leadership to another member.")
        @Nullable MoveLeader moveLeader,
    @JsonPropertyDescription(
            "Performs a rolling restart, with the leader last. Each restart waits until all members"
                + " are healthy.")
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
        @Nullable Promote promote) {
  private static final int DEADLINE_SECONDS = 600;

  /// A task other than a promotion.
  public StoreTaskSpec(
      String cluster,
      @Nullable MoveLeader moveLeader,
      @Nullable Restart restart,
      @Nullable ReplaceMember replaceMember,
      @Nullable RecoverQuorum recoverQuorum,
      @Nullable Integer deadlineSeconds,
      @Nullable RestoreSpec restore,
      @Nullable FinishImport finishImport) {
    this(
        cluster,
        moveLeader,
        restart,
        replaceMember,
        recoverQuorum,
        deadlineSeconds,
        restore,
        finishImport,
        null);
  }

  /// Hands the lead over.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record MoveLeader(
      @JsonPropertyDescription(
              "The member to transfer leadership to, such as config-1. Default: the voter with the"
                  + " most up-to-date Raft log.")
          @Size(min = 1, max = 64) @Nullable String to) {}

  /// Restarts members.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Restart(
      @JsonPropertyDescription("The members to restart, such as config-1. Default: all members.")
          @Size(min = 1, max = 9) @Nullable List<@Size(min = 1, max = 64) String> members) {}

  /// Replaces a member.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record ReplaceMember(
      @JsonPropertyDescription("The member to replace, such as config-1. Its volume is deleted.")
          @Required
          @Size(min = 1, max = 64) String member) {}

  /// Recovers a lost quorum.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record RecoverQuorum(
      @JsonPropertyDescription(
              "The member to recover from, such as config-1. Default: the member with the most"
                  + " up-to-date Raft log.")
          @Size(min = 1, max = 64) @Nullable String survivor) {}

  /// Ends an import.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record FinishImport(
      @JsonPropertyDescription(
              "Whether to switch over before all members have joined. Default: false.")
          @Nullable Boolean allowFewerMembers) {}

  /// Promotes a standby.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Promote(
      @JsonPropertyDescription(
              "Whether to promote without the primary. Its writes that were not replicated are"
                  + " lost. Default: false.")
          @Nullable Boolean force) {
    /// Whether the primary is given up.
    public boolean forces() {
      return Boolean.TRUE.equals(force);
    }
  }

  /// What is asked for, in a few words; empty: nothing is.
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
    return replaceMember == null ? "" : act("replaceMember", replaceMember.member());
  }

  private static String act(String name, @Nullable String about) {
    return about == null ? name : name + " " + about;
  }

  /// Whether exactly one thing is asked for.
  public boolean hasOneAct() {
    return Stream.of(
                moveLeader, restart, replaceMember, recoverQuorum, restore, finishImport, promote)
            .filter(Objects::nonNull)
            .count()
        == 1;
  }

  /// How long after its creation it may be worked on, with the default filled in.
  public Duration wantedDeadline() {
    if (deadlineSeconds == null && restore != null) {
      return Duration.ofDays(1);
    }
    return Duration.ofSeconds(deadlineSeconds == null ? DEADLINE_SECONDS : deadlineSeconds);
  }
}
