package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// How far the cluster is with taking over from etcd.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ImportStatus(
    @JsonPropertyDescription("Following: it takes no client's write. Open: it has taken over.")
        @Nullable Phase phase,
    @JsonPropertyDescription("How far it is behind etcd; absent: unknown.")
        @Nullable Long lagRevisions,
    @JsonPropertyDescription("How the switch went.") @Size(max = 1024) @Nullable String message) {
  /// Where an import is.
  public enum Phase {
    @JsonProperty("Following")
    FOLLOWING,
    @JsonProperty("Open")
    OPEN
  }
}
