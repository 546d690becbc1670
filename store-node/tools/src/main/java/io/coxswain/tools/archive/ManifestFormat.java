package io.coxswain.tools.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.coxswain.api.backup.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/// A manifest as it is stored: JSON that people and earlier releases can read, and with a key also an encrypted copy that authenticates it.
///
/// @param clusterId in hex
record ManifestFormat(String clusterId, Codec codec) {
  private static final long BYTES_MAX = 64 << 10;

  /// @param key the object's key
  String encode(String key, Manifest manifest) throws IOException {
    Manifest.Builder stored = manifest.toBuilder().setClusterId(clusterId);
    if (!codec.keyId().isEmpty()) {
      stored.setSealed(ByteString.copyFrom(codec.seal(key, stored.build().toByteArray())));
    }
    return JsonFormat.printer().print(stored) + "\n";
  }

  /// Earlier releases wrote neither the cluster ID nor the encrypted copy, so both may be absent. A manifest under another key cannot be checked, but
  /// its snapshot cannot be restored either.
  ///
  /// @param id and `began` as the object's name has them
  /// @throws IOException with the reason if it must not be used
  Manifest decode(String key, String id, Instant began, Path file) throws IOException {
    Manifest.Builder read = parse(file);
    ByteString sealed = read.getSealed();
    Manifest manifest = read.clearSealed().build();
    if (!manifest.getId().equals(id)) {
      throw new IOException("it describes another backup");
    }
    if (!manifest.getClusterId().isEmpty() && !manifest.getClusterId().equals(clusterId)) {
      throw new IOException("it belongs to the cluster " + printable(manifest.getClusterId()));
    }
    if (!sealed.isEmpty()
        && !codec.keyId().isEmpty()
        && manifest.getKeyId().equals(codec.keyId())) {
      byte[] original = codec.unseal(key, sealed.toByteArray());
      if (!DiscardUnknownFieldsParser.wrap(Manifest.parser())
          .parseFrom(original)
          .equals(manifest)) {
        throw new IOException("it was changed after the agent wrote it");
      }
    }
    // The name is authenticated with the snapshot, so an edited time cannot make today's data pass
    // for older data.
    if (Timestamps.compare(manifest.getTakenAt(), Times.stamp(began)) < 0) {
      read.setTakenAt(Times.stamp(began));
    }
    return read.setClusterName(printable(manifest.getClusterName()))
        .setKeyId(printable(manifest.getKeyId()))
        .build();
  }

  private static Manifest.Builder parse(Path file) throws IOException {
    if (Files.size(file) > BYTES_MAX) {
      throw new IOException("it is larger than %d bytes".formatted(BYTES_MAX));
    }
    Manifest.Builder read = Manifest.newBuilder();
    try {
      JsonFormat.parser()
          .ignoringUnknownFields()
          .merge(new String(Files.readAllBytes(file), UTF_8), read);
    } catch (InvalidProtocolBufferException damaged) {
      throw new IOException(
          "it is damaged: " + printable(String.valueOf(damaged.getMessage())), damaged);
    }
    return read;
  }

  /// The text ends up on terminals.
  private static String printable(String text) {
    return text.replaceAll("\\p{C}", "?");
  }
}
