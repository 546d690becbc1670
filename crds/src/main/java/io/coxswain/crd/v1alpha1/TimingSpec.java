package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The heartbeat interval, the election timeout, and their tuning.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.mode != 'Fixed' || (has(self.heartbeatMillis) && has(self.electionMillis))",
    message = Messages.FIXED_NEEDS_BOTH)
@ValidationRule(
    value = "self.mode == 'Fixed' || (!has(self.heartbeatMillis) && !has(self.electionMillis))",
    message = Messages.FIXED_ONLY)
@ValidationRule(
    value =
        "!has(self.heartbeatMillis) || !has(self.electionMillis) ||"
            + " self.electionMillis >= 5 * self.heartbeatMillis",
    message = Messages.ELECTION_PROPORTION)
@ValidationRule(
    value =
        "!has(self.minHeartbeatMillis) || !has(self.maxElectionMillis) ||"
            + " self.maxElectionMillis >= 5 * self.minHeartbeatMillis",
    message = Messages.BOUNDS_PROPORTION)
@RecordBuilder
public record TimingSpec(
    @JsonPropertyDescription(
            "Auto: the leader tunes the heartbeat interval and election timeout from measurements."
                + " Fixed: heartbeatMillis and electionMillis apply, without a restart. Observe:"
                + " the values stay unchanged, and status.timing.recommended shows what Auto would"
                + " set.")
        @Default("Auto")
        @Nullable Mode mode,
    @JsonPropertyDescription("Heartbeat interval in milliseconds. Only for mode Fixed.")
        @Min(10) @Max(10000) @Nullable Integer heartbeatMillis,
    @JsonPropertyDescription(
            "Election timeout in milliseconds: how long a follower waits without a heartbeat before"
                + " it starts an election. At least 5 times heartbeatMillis. Only for mode Fixed.")
        @Min(50) @Max(50000) @Nullable Integer electionMillis,
    @JsonPropertyDescription(
            "The shortest heartbeat interval that Auto may choose, in milliseconds.")
        @Min(20) @Max(10000) @Nullable Integer minHeartbeatMillis,
    @JsonPropertyDescription("The longest election timeout that Auto may choose, in milliseconds.")
        @Min(300) @Max(50000) @Nullable Integer maxElectionMillis,
    @JsonPropertyDescription(
            "Trade-off between failover time and leader changes. Standard: a timeout of ten round"
                + " trips, as etcd recommends, unless recurring stalls call for another. Fast: five"
                + " round trips and at least 160 ms instead of 300, heartbeats from 20 ms, and a"
                + " leader change for a smaller gain. Default: Standard.")
        @Nullable Profile profile)
    implements TimingSpecBuilder.With {

  /// The default, used if `spec.timing` is omitted. It matches the schema's.
  public static final TimingSpec AUTOMATIC = TimingSpecBuilder.builder().mode(Mode.AUTO).build();

  /// The mode of timeout tuning.
  public enum Mode {
    @JsonProperty("Auto")
    AUTO,
    @JsonProperty("Fixed")
    FIXED,
    @JsonProperty("Observe")
    OBSERVE
  }

  /// The trade-off between fast failover and the risk of unnecessary elections.
  public enum Profile {
    @JsonProperty("Standard")
    STANDARD,
    @JsonProperty("Fast")
    FAST
  }

  /// The mode, with the schema's default filled in.
  public Mode wantedMode() {
    return mode == null ? Mode.AUTO : mode;
  }
}
