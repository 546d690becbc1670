package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Heartbeat and election timeouts in force, and the measurements behind them (two digits, renewed
/// with the next write of the status).
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TimingStatus(
    @JsonPropertyDescription("The number of the timing entry in force.") long epoch,
    @JsonPropertyDescription("Milliseconds between heartbeats.") int heartbeatMillis,
    @JsonPropertyDescription("Milliseconds of the election timeout.") int electionMillis,
    @JsonPropertyDescription("The term of the formula that decided.") @Size(max = 64) @Nullable String binding,
    @JsonPropertyDescription("Why the timing is what it is.") @Size(max = 512) @Nullable String reason,
    @JsonPropertyDescription("When the operator first saw this timing.") @Size(max = 32) @Nullable String changedAt,
    @JsonPropertyDescription("Members that run this timing.") @Nullable Integer appliedMembers,
    @JsonPropertyDescription("Round trips from the leader to the voters.") @Nullable Rtt rtt,
    @JsonPropertyDescription("The slowest member's disk sync, 99th percentile.")
        @Nullable Long fsyncP99Micros,
    @JsonPropertyDescription("The most paused member's pause, 99th percentile.")
        @Nullable Long pauseP99Micros,
    @JsonPropertyDescription(
            "How long the leader was out of touch with a quorum, 99.9th percentile.")
        @Nullable Long contactGapP999Micros,
    @JsonPropertyDescription("What Auto would set; only where that differs from what is in force.")
        @Nullable Recommended recommended,
    @JsonPropertyDescription("When Auto takes its last step down, if all stays calm.")
        @Size(max = 32) @Nullable String settlesAt,
    @JsonPropertyDescription(
            "Voters that the timing does not suit, because the others need a far shorter one.")
        @Size(max = 512) @Nullable String leftOut,
    @JsonPropertyDescription("What the diagnosis has found, the most harmful first.")
        @Size(max = 16) @Nullable List<Finding> findings) {

  /// One row of `docs/diagnosis.md`.
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Finding(
      @JsonPropertyDescription("Such as SlowDisk.") @Size(max = 64) String reason,
      @JsonPropertyDescription("A member, or the link between two.") @Size(max = 140) String culprit,
      @JsonPropertyDescription("False: worth knowing, but the timing covers it.") boolean harmful,
      @JsonPropertyDescription("When it began.") @Size(max = 32) String since,
      @JsonPropertyDescription("Which number against which limit, what was done, and what to do.")
          @Size(max = 1024) String message) {}

  /// Round trips from the leader to the voters.
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Rtt(
      @JsonPropertyDescription("Median of the worst pair.") long p50Micros,
      @JsonPropertyDescription("99th percentile of the worst pair.") long p99Micros,
      @JsonPropertyDescription("The pair with the longest round trip.") @Size(max = 140) @Nullable String worstPair) {}

  /// What Auto would set.
  public record Recommended(
      @JsonPropertyDescription("Milliseconds between heartbeats.") int heartbeatMillis,
      @JsonPropertyDescription("Milliseconds of the election timeout.") int electionMillis,
      @JsonPropertyDescription("Why.") @Size(max = 512) String reason) {}
}
