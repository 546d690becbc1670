package io.coxswain.operator.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// A content hash for detecting changes. It is stable across runs. Null fields are omitted, so it
/// also stays the same when a later operator version adds fields.
public final class Fingerprint {
  private static final int BYTES = 12;

  private static final JsonMapper SORTED =
      JsonMapper.builder()
          .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(
                  JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
          .build();

  private Fingerprint() {}

  /// Hashes any value that can be serialized as JSON.
  public static String of(Object content) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(SORTED.writeValueAsBytes(content));
      return HexFormat.of().formatHex(digest, 0, BYTES);
    } catch (JsonProcessingException | NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("the content must be writable as JSON", impossible);
    }
  }
}
