package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The other cluster of a primary and standby pair.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.initialRole == oldSelf.initialRole",
    message = Messages.STANDBY_ROLE_FIXED)
@RecordBuilder
public record StandbySpec(
    @JsonPropertyDescription(
            "Standby: a new cluster bootstraps from a snapshot of the other one. Primary: it keeps"
                + " its own data. Immutable; a promotion changes only status.standby.role.")
        @Default("Standby")
        @Nullable InitialRole initialRole,
    @JsonPropertyDescription("Client URLs of the cluster in the other site. They must use https.")
        @Required
        @Size(min = 1, max = 16) @ValidationRule(
            value = "self.all(item, item.matches(r'" + TLS_URL + "'))",
            message = Messages.STANDBY_ENDPOINTS)
        List<@Size(max = 253) String> remoteEndpoints,
    @JsonPropertyDescription(
            "A Secret with the credentials for root access to the other cluster: ca.crt, tls.crt"
                + " and tls.key, and username and password if needed.")
        @Required
        @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) String credentialsSecretName,
    @JsonPropertyDescription(
            "The other cluster's spec.backup.storage. A standby catches up from it after a long"
                + " outage. Without it, such a standby must be created again.")
        @Nullable BackupStorageSpec remoteBackups)
    implements StandbySpecBuilder.With {
  static final String TLS_URL = "^https://[^\\s,$]+$";

  /// The role with which a cluster is created.
  public enum InitialRole {
    @JsonProperty("Primary")
    PRIMARY,
    @JsonProperty("Standby")
    STANDBY
  }
}
