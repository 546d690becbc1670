package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.jspecify.annotations.Nullable;

/// The origin of a certificate that the operator does not sign itself.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "has(self.issuerRef) != has(self.secretName)",
    message = Messages.CERTIFICATE_SOURCE)
@RecordBuilder
public record CertificateSourceSpec(
    @JsonPropertyDescription(
            "A cert-manager issuer. The operator requests a certificate with the required names"
                + " from it.")
        @Nullable IssuerRef issuerRef,
    @JsonPropertyDescription(
            "A Secret in this namespace with tls.crt, tls.key and ca.crt. You renew it; the"
                + " operator validates and copies it.")
        @Size(max = 253) @Pattern(OBJECT_NAME) @Nullable String secretName)
    implements CertificateSourceSpecBuilder.With {

  static final String OBJECT_NAME = "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$";

  /// A reference to a cert-manager issuer, as in a Certificate's `issuerRef`.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @RecordBuilder
  public record IssuerRef(
      @JsonPropertyDescription("Name of the issuer.")
          @Required
          @Size(max = 253) @Pattern(OBJECT_NAME) String name,
      @JsonPropertyDescription(
              "Issuer, ClusterIssuer, or the kind of an external issuer. Default: Issuer.")
          @Size(max = 63) @Nullable String kind,
      @JsonPropertyDescription("API group of the issuer. Default: cert-manager.io.")
          @Size(max = 253) @Nullable String group)
      implements CertificateSourceSpecIssuerRefBuilder.With {}
}
