package io.coxswain.tools.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.sts.model.StsException;
import software.amazon.awssdk.utils.Md5Utils;

/// An object store below a prefix of an S3 bucket. An upload buffers one part in memory.
public final class S3Store implements ObjectStore {
  private static final Logger LOG = LoggerFactory.getLogger(S3Store.class);

  /// S3 requires parts of at least 5 MiB, and allows at most 10,000 parts.
  private static final int PART_BYTES = 8 << 20;

  private static final int PARTS_MAX = 10_000;

  private final S3Client client;
  private final S3Settings settings;
  private final String bucket;
  private final String prefix;

  /// @param location `BUCKET` or `BUCKET/PREFIX`
  public S3Store(String location, S3Settings settings) throws IOException {
    String[] parts = (location + "/").replaceAll("/+", "/").split("/", 2);
    this.bucket = parts[0];
    this.prefix = parts[1];
    this.settings = settings;
    this.client = settings.connect();
  }

  @Override
  public void put(String key, Path content) throws IOException {
    try {
      if (Files.size(content) > PART_BYTES) {
        putInParts(prefix + key, content);
        return;
      }
      byte[] whole = Files.readAllBytes(content);
      client.putObject(
          put ->
              put.bucket(bucket)
                  .key(prefix + key)
                  .contentMD5(Md5Utils.md5AsBase64(whole))
                  .serverSideEncryption(settings.serverSideEncryption())
                  .ssekmsKeyId(settings.kmsKeyId()),
          RequestBody.fromBytes(whole));
    } catch (SdkException | UncheckedIOException failed) {
      throw toStorageFailure(
          "written",
          isClosedDuringUpload(failed) ? probeUploadError(prefix + key).orElse(failed) : failed);
    }
  }

  /// Whether the server closed the connection while the body was being sent. This matches the
  /// message, because the JDK has no exception type for that case.
  private static boolean isClosedDuringUpload(Exception failure) {
    return String.valueOf(failure.getMessage()).contains("Error writing");
  }

  /// Finds out why an upload was cut off. A server that rejects a large request without reading it
  /// closes the connection, and its response is lost. Starting a multipart upload needs the same
  /// permissions and has no body, so its error does arrive.
  private Optional<RuntimeException> probeUploadError(String key) {
    try {
      abortUpload(key, beginUpload(key));
      return Optional.empty();
    } catch (AwsServiceException refused) {
      return Optional.of(refused);
    } catch (SdkException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  private String beginUpload(String key) {
    return client
        .createMultipartUpload(begin ->
            begin
                .bucket(bucket)
                .key(key)
                .serverSideEncryption(settings.serverSideEncryption())
                .ssekmsKeyId(settings.kmsKeyId()))
        .uploadId();
  }

  /// Aborts a multipart upload. A failure is only logged, because the caller has its own error to
  /// report. The cleanup is then left to the bucket's lifecycle rule.
  private void abortUpload(String key, String upload) {
    try {
      client.abortMultipartUpload(abort -> abort.bucket(bucket).key(key).uploadId(upload));
    } catch (SdkException failed) {
      LOG.atWarn()
          .addKeyValue("path", key)
          .addKeyValue("reason", failed.rawMessage())
          .log("could not abort a multipart upload");
    }
  }

  private void putInParts(String key, Path content) throws IOException {
    int partBytes =
        Math.toIntExact(Math.max(PART_BYTES, Math.ceilDiv(Files.size(content), PARTS_MAX)));
    String upload = beginUpload(key);
    try (InputStream in = Files.newInputStream(content)) {
      List<CompletedPart> parts = new ArrayList<>();
      for (byte[] part = in.readNBytes(partBytes);
          part.length > 0;
          part = in.readNBytes(partBytes)) {
        parts.add(putPart(key, upload, parts.size() + 1, part));
      }
      client.completeMultipartUpload(end ->
          end.bucket(bucket).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
    } catch (IOException | RuntimeException failed) {
      abortUpload(key, upload);
      throw failed;
    }
  }

  private CompletedPart putPart(String key, String upload, int number, byte[] part) {
    String tag =
        client
            .uploadPart(
                put ->
                    put.bucket(bucket)
                        .key(key)
                        .uploadId(upload)
                        .partNumber(number)
                        .contentMD5(Md5Utils.md5AsBase64(part)),
                RequestBody.fromBytes(part))
            .eTag();
    return CompletedPart.builder().partNumber(number).eTag(tag).build();
  }

  @Override
  public void get(String key, Path target) throws IOException {
    try (InputStream in = client.getObject(get -> get.bucket(bucket).key(prefix + key))) {
      Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
    } catch (NoSuchKeyException missing) {
      throw new StorageFailure("there is no " + locationOf(key), missing);
    } catch (SdkException | IOException | UncheckedIOException failed) {
      throw toStorageFailure("read", failed);
    }
  }

  @Override
  public List<String> listPage(String directory, String after) throws IOException {
    String below = prefix + directory;
    try {
      // A server may return empty pages, and may repeat the directory given as `startAfter`.
      for (ListObjectsV2Response page :
          client.listObjectsV2Paginator(list ->
              list.bucket(bucket)
                  .prefix(below)
                  .delimiter("/")
                  .startAfter(after.isEmpty() ? null : below + after))) {
        List<String> names =
            Stream.concat(
                    page.contents().stream().map(S3Object::key),
                    page.commonPrefixes().stream().map(CommonPrefix::prefix))
                .map(key -> key.substring(below.length()))
                .filter(name -> name.compareTo(after) > 0)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
          return names;
        }
      }
      return List.of();
    } catch (SdkException | UncheckedIOException failed) {
      throw toStorageFailure("listed", failed);
    }
  }

  @Override
  public void delete(String key) throws IOException {
    try {
      client.deleteObject(delete -> delete.bucket(bucket).key(prefix + key));
    } catch (NoSuchKeyException _) {
      // The object is already deleted. Google Cloud Storage reports this as an error, unlike S3.
    } catch (SdkException | UncheckedIOException failed) {
      throw toStorageFailure("cleaned up", failed);
    }
  }

  @Override
  public String locationOf(String key) {
    return "s3://%s/%s%s".formatted(bucket, prefix, key);
  }

  private StorageFailure toStorageFailure(String verb, Exception cause) {
    String reason =
        switch (cause) {
          case AwsServiceException refused when refused.awsErrorDetails().errorCode() == null ->
              "the server returned %d without an S3 error code; check the endpoint and any proxy before it"
                  .formatted(refused.statusCode());
          case AwsServiceException refused ->
              "%s returned %d %s (%s)"
                  .formatted(
                      refused instanceof StsException
                          ? "for the web identity token, STS"
                          : "the server",
                      refused.statusCode(),
                      refused.awsErrorDetails().errorCode(),
                      refused.awsErrorDetails().errorMessage());
          case SdkException unknown when unknown.getCause() instanceof UnknownHostException host ->
              "the host %s cannot be resolved; check the endpoint and whether it needs path-style addressing"
                  .formatted(host.getMessage());
          case SdkException tls when tls.getCause() instanceof SSLHandshakeException handshake ->
              "the TLS handshake failed: %s; for a private CA, set s3.caSecretName or --s3-cacert"
                  .formatted(handshake.getMessage());
          case Exception cut when isClosedDuringUpload(cut) ->
              "the connection was closed during an upload; check the bucket's quota, and the"
                  + " request size limit of any proxy";
          case SdkException other -> other.rawMessage();
          default -> cause.toString();
        };
    return new StorageFailure("%s cannot be %s: %s".formatted(locationOf(""), verb, reason), cause);
  }
}
