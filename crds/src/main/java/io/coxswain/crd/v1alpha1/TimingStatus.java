package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The current heartbeat interval and election timeout, and the measurements behind them.
/// Measurements are rounded to two digits, and refreshed with the next write of the status.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record TimingStatus(
    @JsonPropertyDescription("Sequence number of the current timing settings.") long epoch,
    @JsonPropertyDescription("Current heartbeat interval in milliseconds.") int heartbeatMillis,
    @JsonPropertyDescription("Current election timeout in milliseconds.") int electionMillis,
    @JsonPropertyDescription(
            "The constraint that determines the election timeout, such as RoundTrip. See"
                + " docs/timing.md.")
        @Size(max = 64) @Nullable String binding,
    @JsonPropertyDescription("Why these values were chosen.") @Size(max = 512) @Nullable String reason,
    @JsonPropertyDescription("When the operator first observed these values.") @Size(max = 32) @Nullable String changedAt,
    @JsonPropertyDescription("Number of members that have applied these values.")
        @Nullable Integer appliedMembers,
    @JsonPropertyDescription(
            "Echo times from the leader to the voters: the network's round trip plus the delays in"
                + " both members.")
        @Nullable Rtt rtt,
    @JsonPropertyDescription(
            "99th percentile fsync latency of the slowest member, in microseconds.")
        @Nullable Long fsyncP99Micros,
    @JsonPropertyDescription(
            "99th percentile process pause of the most affected member, in microseconds.")
        @Nullable Long pauseP99Micros,
    @JsonPropertyDescription(
            "99.9th percentile of the time that the leader went without hearing from a quorum, in"
                + " microseconds.")
        @Nullable Long contactGapP999Micros,
    @JsonPropertyDescription(
            "The values that Auto would set. Present only if they differ from the current values.")
        @Nullable Recommended recommended,
    @JsonPropertyDescription(
            "When Auto expects to finish lowering the values, if conditions stay stable.")
        @Size(max = 32) @Nullable String settlesAt,
    @JsonPropertyDescription(
            "Voters excluded from tuning because they need a much longer timeout than the others.")
        @Size(max = 512) @Nullable String leftOut,
    @JsonPropertyDescription(
            "Problems that the diagnosis found, most harmful first. See docs/diagnosis.md.")
        @Size(max = 16) @Nullable List<Finding> findings)
    implements TimingStatusBuilder.With {

  /// A diagnosis finding. `docs/diagnosis.md` lists the possible ones.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @RecordBuilder
  public record Finding(
      @JsonPropertyDescription("The kind of problem, such as SlowDisk.") @Size(max = 64) String reason,
      @JsonPropertyDescription("The affected member, or the link between two members.")
          @Size(max = 140) String culprit,
      @JsonPropertyDescription(
              "Whether the problem affects the cluster. If false, the current timeouts absorb it.")
          boolean harmful,
      @JsonPropertyDescription("When the problem started.") @Size(max = 32) String since,
      @JsonPropertyDescription(
              "The measurement and its threshold, the action taken, and what to do.")
          @Size(max = 1024) String message)
      implements TimingStatusFindingBuilder.With {}

  /// Round-trip times from the leader to the voters.
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record Rtt(
      @JsonPropertyDescription("Median echo time of the slowest pair, in microseconds.")
          long p50Micros,
      @JsonPropertyDescription("99th percentile echo time of the slowest pair, in microseconds.")
          long p99Micros,
      @JsonPropertyDescription("The pair of members with the longest echo time.") @Size(max = 140) @Nullable String worstPair)
      implements TimingStatusRttBuilder.With {}

  /// The timeouts that the mode `Auto` would set.
  @RecordBuilder
  public record Recommended(
      @JsonPropertyDescription("Recommended heartbeat interval in milliseconds.")
          int heartbeatMillis,
      @JsonPropertyDescription("Recommended election timeout in milliseconds.") int electionMillis,
      @JsonPropertyDescription("Why these values are recommended.") @Size(max = 512) String reason)
      implements TimingStatusRecommendedBuilder.With {}
}
