package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The endpoints and Secrets with which clients connect.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record ConnectionStatus(
    @JsonPropertyDescription("URL of the client Service inside Kubernetes.") @Size(max = 256) @Nullable String endpoint,
    @JsonPropertyDescription(
            "URLs for clients outside Kubernetes: the advertised addresses, then those of the load"
                + " balancer.")
        @Size(max = EXTERNAL_ENDPOINTS_MAX) @Nullable List<@Size(max = 300) String> externalEndpoints,
    @JsonPropertyDescription(
            "The Secret that clients mount. Set with spec.tls and without spec.auth.")
        @Size(max = 253) @Nullable String clientSecretName,
    @JsonPropertyDescription("The users whose Secrets exist, including root.")
        @Size(max = USERS_MAX) @Nullable List<User> users)
    implements ConnectionStatusBuilder.With {
  /// The maximum length of `users`.
  public static final int USERS_MAX = 65;

  /// The maximum length of `externalEndpoints`.
  public static final int EXTERNAL_ENDPOINTS_MAX = 64;

  /// A user and its Secret.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record User(
      @JsonPropertyDescription("User name in the spec.") @Required @Size(max = 40) String name,
      @JsonPropertyDescription("The Secret with the user's credentials and the endpoint.")
          @Required
          @Size(max = 253) String secretName)
      implements ConnectionStatusUserBuilder.With {}
}
