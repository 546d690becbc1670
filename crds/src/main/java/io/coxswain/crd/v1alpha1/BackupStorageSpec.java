package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/// Where backups lie, and what it takes to read them.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "has(self.s3) ? has(self.s3.bucket) && !has(self.claimName) : has(self.claimName)",
    message = Messages.BACKUP_STORAGE)
public record BackupStorageSpec(
    @JsonPropertyDescription("A bucket of AWS, or of any server that speaks S3.") @Nullable S3 s3,
    @JsonPropertyDescription("Instead: a PersistentVolumeClaim of yours in this namespace.")
        @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String claimName,
    @JsonPropertyDescription(
            "A Secret whose entry key has at least 32 random bytes: all is encrypted with it. Keep"
                + " a copy outside of Kubernetes; nothing can be restored without it.")
        @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String encryptionSecretName) {
  static final String URL = "^https?://[^\\s,$]+$";
  static final String PATH = "^[-_./:=+A-Za-z0-9]*$";

  /// A bucket.
  @JsonIgnoreProperties(ignoreUnknown = true)
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record S3(
      @JsonPropertyDescription("Its name, without s3://. It has to exist.")
          @Size(min = 3, max = 63) @Pattern("^[-_.A-Za-z0-9]+$") String bucket,
      @JsonPropertyDescription(
              "Each cluster writes below PREFIX/CLUSTER_ID, so many can share one.")
          @Size(max = 253) @Pattern(BackupStorageSpec.PATH) @Nullable String prefix,
      @JsonPropertyDescription("Such as https://minio.storage.svc:9000. Default: AWS.")
          @Size(max = 253) @Pattern(BackupStorageSpec.URL) @Nullable String endpoint,
      @JsonPropertyDescription("Default: us-east-1.") @Size(max = 63) @Nullable String region,
      @JsonPropertyDescription(
              "Whether the bucket is named in the path instead of the host. Default: true with an"
                  + " endpoint.")
          @Nullable Boolean pathStyle,
      @JsonPropertyDescription(
              "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Default: the identity of"
                  + " the pod.")
          @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String credentialsSecretName,
      @JsonPropertyDescription("A ServiceAccount of yours that has such an identity.")
          @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String serviceAccountName,
      @JsonPropertyDescription(
              "A Secret whose ca.crt has signed the endpoint's certificate. Default: the public"
                  + " authorities.")
          @Size(max = 253) @Pattern(CertificateSourceSpec.OBJECT_NAME) @Nullable String caSecretName,
      @JsonPropertyDescription("AES256 or aws:kms. Default: as the bucket says.")
          @Size(max = 16) @Pattern("^(AES256|aws:kms)$") @Nullable String serverSideEncryption,
      @JsonPropertyDescription("The key for aws:kms.") @Size(max = 2048) @Nullable String kmsKeyId) {}
}
