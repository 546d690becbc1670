package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// Backups that run by themselves.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupSpec(
    @JsonPropertyDescription(
            "Where they lie. Nothing there is removed when the cluster is deleted.")
        @Required
        BackupStorageSpec storage,
    @JsonPropertyDescription(
            "When snapshots are taken: five fields as in cron, in UTC. The first is taken at once."
                + " Default: 0 */6 * * *.")
        @Size(max = 128) @Pattern("^(@(hourly|daily|weekly|monthly)|[-*/,0-9A-Za-z]+( [-*/,0-9A-Za-z]+){4})$") @Nullable String schedule,
    @JsonPropertyDescription("Default: the last 28 snapshots. The newest always stays.")
        @Nullable Retention retention,
    @JsonPropertyDescription(
            "Whether changes are shipped every few seconds, so that any moment can be restored."
                + " Default: true.")
        @Nullable Boolean pointInTime,
    @JsonPropertyDescription(
            "Stops the schedule, the shipping and the retention. A StoreBackup is still carried"
                + " out.")
        @Nullable Boolean paused) {
  /// Whichever limit comes first counts.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Retention(
      @JsonPropertyDescription("How many snapshots stay.") @Min(1) @Max(1000) @Nullable Integer count,
      @JsonPropertyDescription("How far back can be restored, such as 36h or 14d.")
          @Size(max = 6) @Pattern("^[1-9][0-9]{0,4}[hd]$") @Nullable String age) {}

  /// Whether the log is shipped, unless it rests.
  public boolean shipsLog() {
    return !Boolean.FALSE.equals(pointInTime);
  }

  /// Whether it is paused.
  public boolean rests() {
    return Boolean.TRUE.equals(paused);
  }
}
