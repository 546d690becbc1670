package io.coxswain.tools.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import com.google.crypto.tink.subtle.Hkdf;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/// Compresses stored objects with gzip and, given an encryption key, then encrypts them with Tink's
/// `AES256_GCM_HKDF_1MB`. The object name is the associated data, so one object cannot be
/// substituted for another.
public final class Codec {
  /// The codec without encryption.
  public static final Codec PLAIN = new Codec(null, "");

  private static final int KEY_BYTES = 32;
  private static final int KEY_ID_BYTES = 6;
  private static final int SEGMENT_BYTES = 1 << 20;
  private static final int BUFFER_BYTES = 64 << 10;
  private static final String MAC = "HmacSha256";

  private final @Nullable StreamingAead cipher;
  private final String keyId;

  private Codec(@Nullable StreamingAead cipher, String keyId) {
    this.cipher = cipher;
    this.keyId = keyId;
  }

  /// @param content at least 32 random bytes or characters; trailing newlines are ignored
  public static Codec withKey(byte[] content) throws IOException {
    int length = content.length;
    while (length > KEY_BYTES && (content[length - 1] == '\n' || content[length - 1] == '\r')) {
      length--;
    }
    if (length < KEY_BYTES) {
      throw new IOException(
          "the encryption key has %d bytes but needs at least %d; generate one with openssl rand -base64 32"
              .formatted(length, KEY_BYTES));
    }
    byte[] key = Arrays.copyOf(content, length);
    try {
      return new Codec(
          new AesGcmHkdfStreaming(key, MAC, KEY_BYTES, SEGMENT_BYTES, 0),
          HexFormat.of()
              .formatHex(Hkdf.computeHkdf(MAC, key, null, "key id".getBytes(UTF_8), KEY_ID_BYTES)));
    } catch (GeneralSecurityException unusable) {
      throw new IOException("the encryption key cannot be used", unusable);
    }
  }

  /// Returns an ID that identifies the encryption key without revealing it, or "" without a key.
  public String keyId() {
    return keyId;
  }

  String suffix() {
    return cipher == null ? ".gz" : ".gz.enc";
  }

  void encode(String key, Path plain, Path stored) throws IOException {
    try (OutputStream file = Files.newOutputStream(stored);
        OutputStream out =
            new FastGzip(
                cipher == null ? file : cipher.newEncryptingStream(file, key.getBytes(UTF_8)))) {
      Files.copy(plain, out);
    } catch (GeneralSecurityException failed) {
      throw new IOException(key + " cannot be encrypted", failed);
    }
  }

  /// Decodes `stored` into `plain`. If this throws, the content of `plain` must not be trusted.
  void decode(String key, Path stored, Path plain) throws IOException {
    try (InputStream file = Files.newInputStream(stored);
        InputStream in =
            new GZIPInputStream(
                cipher == null ? file : cipher.newDecryptingStream(file, key.getBytes(UTF_8)),
                BUFFER_BYTES)) {
      Files.copy(in, plain, StandardCopyOption.REPLACE_EXISTING);
    } catch (GeneralSecurityException | IOException failed) {
      throw new IOException(
          "%s cannot be decoded (%s): it is damaged or was encrypted with another key"
              .formatted(key, String.valueOf(failed.getMessage()).lines().findFirst().orElse("")),
          failed);
    }
  }

  /// Encrypts a few bytes that belong to the object `key`. Requires an encryption key.
  byte[] seal(String key, byte[] plain) throws IOException {
    ByteArrayOutputStream sealed = new ByteArrayOutputStream();
    try (OutputStream out =
        requireNonNull(cipher).newEncryptingStream(sealed, key.getBytes(UTF_8))) {
      out.write(plain);
    } catch (GeneralSecurityException failed) {
      throw new IOException(key + " cannot be encrypted", failed);
    }
    return sealed.toByteArray();
  }

  byte[] unseal(String key, byte[] sealed) throws IOException {
    try (InputStream in =
        requireNonNull(cipher)
            .newDecryptingStream(new ByteArrayInputStream(sealed), key.getBytes(UTF_8))) {
      return in.readAllBytes();
    } catch (GeneralSecurityException | IOException failed) {
      throw new IOException("it cannot be authenticated with the encryption key", failed);
    }
  }

  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
