package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encryption of all connections, and certificates for both ends of each.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TlsSpec(
    @JsonPropertyDescription(
            "Whether members also take clients and peers without TLS, while a running cluster is"
                + " changed over. Default: false.")
        @Nullable Boolean allowPlaintext,
    @JsonPropertyDescription(
            "More names or addresses under which clients reach the members, such as that of a load"
                + " balancer. Those within Kubernetes are known.")
        @Size(max = 20) @Nullable List<@Size(max = 253) @Pattern(HOST) String> hosts,
    @JsonPropertyDescription(
            "How long a new certificate authority is trusted before it signs anything, such as"
                + " 168h: whoever has a copy of ca.crt must have the new one by then. Default:"
                + " 168h.")
        @Size(max = 20) @Pattern("^([1-9][0-9]{0,3}h)?([1-9][0-9]{0,4}m)?([1-9][0-9]{0,5}s)?$") @Nullable String authorityTrustDelay,
    @JsonPropertyDescription(
            "Where the certificate comes from that members show to clients. Default: the operator"
                + " signs it.")
        @Nullable CertificateSourceSpec server,
    @JsonPropertyDescription(
            "Where the certificate comes from that members show to each other. Default: the"
                + " operator signs it.")
        @Nullable CertificateSourceSpec peer,
    @JsonPropertyDescription(
            "A Secret in this namespace whose ca.crt holds authorities that may sign for clients,"
                + " beside the operator's own. The common name of a client's certificate is its"
                + " user: whoever can have one signed for root is root.")
        @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String clientCASecretName) {
  private static final String LABEL = "[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?";
  private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

  /// A DNS name, perhaps with `*` for its first part, or an IPv4 address.
  static final String HOST =
      "^((\\*\\.)?("
          + LABEL
          + "\\.)*[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?|("
          + BYTE
          + "\\.){3}"
          + BYTE
          + ")$";

  /// As `{}` has it.
  public static final TlsSpec STANDARD = new TlsSpec(null, null, null, null, null, null);

  /// Whether connections without TLS are taken as well.
  public boolean plaintextAllowed() {
    return Boolean.TRUE.equals(allowPlaintext);
  }

  /// The additional names; empty: none.
  public List<String> wantedHosts() {
    return hosts == null ? List.of() : hosts;
  }
}
