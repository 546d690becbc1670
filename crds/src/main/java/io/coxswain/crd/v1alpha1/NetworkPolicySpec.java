package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The NetworkPolicy that guards the members.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = AsInPods.class, input = "clients")
@RecordBuilder
public record NetworkPolicySpec(
    @JsonPropertyDescription(
            "Whether to create the NetworkPolicy. Default: true if networkPolicy is set.")
        @Default("true")
        @Nullable Boolean enabled,
    @JsonPropertyDescription(
            "Peers that may connect to the client and metrics ports, in the format of a"
                + " NetworkPolicy's ingress from. Include anything that scrapes metrics. The"
                + " members and the operator are always allowed. Default: all pods in the"
                + " cluster's namespace.")
        @Size(max = 100) @Nullable List<NetworkPolicyPeer> clients)
    implements NetworkPolicySpecBuilder.With {
  /// The default, used if `spec.networkPolicy` is omitted.
  static final NetworkPolicySpec NONE = new NetworkPolicySpec(false, null);

  /// Whether the NetworkPolicy is enabled.
  public boolean wanted() {
    return !Boolean.FALSE.equals(enabled);
  }
}
