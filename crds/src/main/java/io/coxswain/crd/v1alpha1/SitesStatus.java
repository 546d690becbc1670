package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// All sites of a cluster, as this site last saw them.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record SitesStatus(
    @JsonPropertyDescription(
            "The site whose spec sets the users, limits, timing, quota and backups.")
        @Size(max = 63) @Nullable String owner,
    @JsonPropertyDescription("The site that may stop a voter at the moment, if any.")
        @Size(max = 63) @Nullable String turn,
    @JsonPropertyDescription(
            "The members of all sites. The operator calls these URLs when no member of its own site"
                + " responds.")
        @Size(max = 32) @Nullable List<Member> members,
    @JsonPropertyDescription(
            "For each site that can lead, the mean time in milliseconds that a write would spend"
                + " between members if the leader were there.")
        @Nullable Map<String, Long> expectedWriteMillis)
    implements SitesStatusBuilder.With {

  /// One member of any site.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record Member(
      @JsonPropertyDescription("The member's name, or its ID until it has started.") @Size(max = 64) String name,
      @JsonPropertyDescription("The member's site. Absent until it has started.") @Size(max = 63) @Nullable String site,
      @JsonPropertyDescription("The member's peer URL.") @Size(max = 512) String peerURL)
      implements SitesStatusMemberBuilder.With {}

  /// The members; empty if none are known.
  public List<Member> knownMembers() {
    return members == null ? List.of() : members;
  }
}
