package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The running etcd cluster to import the data from.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(value = "has(self.learner) == has(oldSelf.learner)", message = Messages.IMPORT_WAY)
@RecordBuilder
public record ImportSpec(
    @JsonPropertyDescription(
            "Client URLs of the source etcd. List the members themselves, because a Service drops"
                + " them while they are fenced during the switchover.")
        @Required
        @Size(min = 1, max = 16) @ValidationRule(
            value = "self.all(item, item.matches(r'" + BackupStorageSpec.URL + "'))",
            message = Messages.IMPORT_ENDPOINTS)
        List<@Size(max = 253) String> endpoints,
    @JsonPropertyDescription(
            "A Secret with the credentials for root access to the source etcd: ca.crt, tls.crt,"
                + " tls.key, username and password, as needed.")
        @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String credentialsSecretName,
    @JsonPropertyDescription(
            "Experimental. Replicates as a learner of etcd 3.6 or 3.7 instead of as a client, so"
                + " that users can change during the import.")
        @Nullable Learner learner)
    implements ImportSpecBuilder.With {
  /// The settings with which etcd's members reach the importer, which joins them as a learner.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record Learner(
      @JsonPropertyDescription(
              "The URL at which etcd's members reach the importer. It must route to port 2380 of"
                  + " the Service NAME-import. Default: that Service's in-cluster DNS name.")
          @Size(max = 253) @ValidationRule(
              value = "self.matches(r'" + BackupStorageSpec.URL + "')",
              message = Messages.IMPORT_PEER_URL)
          @Nullable String peerURL,
      @JsonPropertyDescription(
              "A Secret with ca.crt, tls.crt and tls.key. Required if etcd uses peer TLS.")
          @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String secretName)
      implements ImportSpecLearnerBuilder.With {}
}
