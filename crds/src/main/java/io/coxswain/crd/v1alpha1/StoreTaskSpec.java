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
            + " has(self.finishImport)].exists_one(named, named)",
    message = Messages.TASK_ACT)
@ValidationRule(value = "self == oldSelf", message = Messages.TASK_FIXED)
public record StoreTaskSpec(
    @JsonPropertyDescription("The StoreCluster of the same namespace that it is about.")
        @Required
        @Size(min = 1, max = 40) @Pattern("^[a-z]([-a-z0-9]*[a-z0-9])?$") String cluster,
    @JsonPropertyDescription("Hands the lead to another member.") @Nullable MoveLeader moveLeader,
    @JsonPropertyDescription(
            "Restarts members, one after the other, the leader last; the next one follows when all"
                + " are well.")
        @Nullable Restart restart,
    @JsonPropertyDescription(
            "Gives up the data of one member, also of one whose node is gone for good; a fresh"
                + " member takes its place and copies the data anew.")
        @Nullable ReplaceMember replaceMember,
    @JsonPropertyDescription(
            "Gives up members that are gone for good when those that are left make no quorum: one"
                + " survivor goes on alone, with all that it has. Writes that only the others had"
                + " are lost.")
        @Nullable RecoverQuorum recoverQuorum,
    @JsonPropertyDescription(
            "How many seconds after its creation it ends at the latest; nothing is done for it"
                + " afterwards. Default: 600, and a day for a restore.")
        @Min(1) @Max(86_400) @Nullable Integer deadlineSeconds,
    @JsonPropertyDescription(
            "Stops all members, and starts the cluster from a backup. Its present data stay on the"
                + " volumes.")
        @Nullable RestoreSpec restore,
    @JsonPropertyDescription(
            "Switches over from the etcd of spec.import: that takes no write any more, and this"
                + " cluster does.")
        @Nullable FinishImport finishImport) {
  private static final int DEADLINE_SECONDS = 600;

  /// Hands the lead over.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record MoveLeader(
      @JsonPropertyDescription(
              "The member that is to lead, such as config-1. Default: the one that has most of the"
                  + " log.")
          @Size(min = 1, max = 64) @Nullable String to) {}

  /// Restarts members.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Restart(
      @JsonPropertyDescription("Which ones, such as config-1. Default: all.")
          @Size(min = 1, max = 9) @Nullable List<@Size(min = 1, max = 64) String> members) {}

  /// Replaces a member.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record ReplaceMember(
      @JsonPropertyDescription("Which one, such as config-1. Its volume is deleted.")
          @Required
          @Size(min = 1, max = 64) String member) {}

  /// Recovers a lost quorum.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record RecoverQuorum(
      @JsonPropertyDescription(
              "The member that goes on alone, such as config-1. Default: the one whose log is the"
                  + " longest.")
          @Size(min = 1, max = 64) @Nullable String survivor) {}

  /// Ends an import.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record FinishImport(
      @JsonPropertyDescription(
              "Whether it may be done before all members have joined. Default: false.")
          @Nullable Boolean allowFewerMembers) {}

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
    return replaceMember == null ? "" : act("replaceMember", replaceMember.member());
  }

  private static String act(String name, @Nullable String about) {
    return about == null ? name : name + " " + about;
  }

  /// Whether exactly one thing is asked for.
  public boolean hasOneAct() {
    return Stream.of(moveLeader, restart, replaceMember, recoverQuorum, restore, finishImport)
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
