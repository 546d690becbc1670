package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Settings for the client Service. The field names are those of a Kubernetes Service.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record ClientServiceSpec(
    @JsonPropertyDescription(
            "Service type: ClusterIP, NodePort or LoadBalancer. The last two expose the store"
                + " outside Kubernetes; without spec.tls, anyone who can connect can read and write"
                + " all keys. Default: ClusterIP.")
        @Size(max = 16) @Pattern("^(ClusterIP|NodePort|LoadBalancer)$") @Nullable String type,
    @JsonPropertyDescription(
            "Additional annotations for the Service, such as load balancer settings.")
        @Nullable Map<String, String> annotations,
    @JsonPropertyDescription(
            "IP family policy of the Service: SingleStack, PreferDualStack or RequireDualStack."
                + " Default: the Kubernetes default.")
        @Size(max = 16) @Pattern("^(SingleStack|PreferDualStack|RequireDualStack)$") @Nullable String ipFamilyPolicy,
    @JsonPropertyDescription(
            "IP families of the Service: IPv4, IPv6 or both. Default: the Kubernetes default.")
        @Size(max = 2) @Nullable List<@Size(max = 4) @Pattern("^IPv[46]$") String> ipFamilies)
    implements ClientServiceSpecBuilder.With {
  /// The defaults, used if `spec.clientService` is omitted.
  public static final ClientServiceSpec STANDARD = ClientServiceSpecBuilder.builder().build();
}
