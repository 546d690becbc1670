package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The running etcd that a cluster takes over from.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "has(self.learner) == has(oldSelf.learner)", message = Messages.IMPORT_WAY)
public record ImportSpec(
    @JsonPropertyDescription(
            "Its client URLs. Name the members themselves: a Service drops them while they are"
                + " fenced.")
        @Required
        @Size(min = 1, max = 16) List<@Size(max = 253) @Pattern(BackupStorageSpec.URL) String> endpoints,
    @JsonPropertyDescription(
            "A Secret with those of ca.crt, tls.crt, tls.key, username and password that it takes"
                + " to be root there.")
        @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String credentialsSecretName,
    @JsonPropertyDescription(
            "Follows as a member of etcd 3.6 or 3.7 instead of as its client, so that users may"
                + " change meanwhile. Experimental.")
        @Nullable Learner learner) {
  /// How etcd's members reach the importer.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Learner(
      @JsonPropertyDescription(
              "Has to lead to port 2380 of the Service NAME-import. Default: its name in this"
                  + " Kubernetes.")
          @Size(max = 253) @Pattern(BackupStorageSpec.URL) @Nullable String peerURL,
      @JsonPropertyDescription(
              "A Secret with ca.crt, tls.crt and tls.key, if etcd's peers use TLS.")
          @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String secretName) {}
}
