package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Preferences for leader placement. They are not constraints: another member can lead if it is
/// much better suited.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record LeadershipSpec(
    @JsonPropertyDescription(
            "Zones that the leader should be in, such as those with the most clients.")
        @Size(max = 20) @Nullable List<@Size(min = 1, max = 63) String> preferredZones,
    @JsonPropertyDescription(
            "Members (such as config-2), nodes or zones that should host the leader only if no"
                + " other can.")
        @Size(max = 50) @Nullable List<@Size(min = 1, max = 253) String> avoid)
    implements LeadershipSpecBuilder.With {
  /// The default, which has no preferences.
  public static final LeadershipSpec STANDARD = new LeadershipSpec(null, null);

  /// Whether `zone` is among the preferred zones. If none is preferred, this is true for every
  /// zone, even an unknown one.
  public boolean prefers(Optional<String> zone) {
    return preferredZones == null
        || preferredZones.isEmpty()
        || zone.filter(preferredZones::contains).isPresent();
  }

  /// Whether the spec says to avoid this member, node or zone when placing the leader.
  public boolean avoids(String place) {
    return avoid != null && avoid.contains(place);
  }
}
