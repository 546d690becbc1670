package io.coxswain.server.statemachine.membership;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.coxswain.raft.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/// The context of a Raft membership change, encoded as etcd's `ConfigChangeContext` JSON.
/// Additional keys, which etcd ignores, identify the call that waits for the change.
///
/// @param promote whether the change promotes a learner, whose other attributes are kept
/// @param proposer the member that proposed the change; 0 during bootstrap, when no client waits
/// @param requestId the ID of the call on the proposing member
public record ConfigChangeContext(
    long memberId,
    List<String> peerUrls,
    boolean learner,
    String name,
    boolean promote,
    long proposer,
    long requestId) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PROPOSER = "coxswainProposer";
  private static final String REQUEST_ID = "coxswainRequestId";

  public ConfigChangeContext {
    peerUrls = List.copyOf(peerUrls);
  }

  /// Returns the context of an entry that adds an initial member. The name is left empty until the
  /// member publishes it, so a name proves that the member has started.
  public static ConfigChangeContext ofInitialMember(long memberId, List<String> peerUrls) {
    return new ConfigChangeContext(memberId, peerUrls, false, "", false, 0, 0);
  }

  /// Encodes this context as JSON.
  public Bytes encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(bytes)) {
      json.writeStartObject();
      writeUnsigned(json, "id", memberId);
      json.writeArrayFieldStart("peerURLs");
      for (String url : peerUrls) {
        json.writeString(url);
      }
      json.writeEndArray();
      if (learner) {
        json.writeBooleanField("isLearner", true);
      }
      if (!name.isEmpty()) {
        json.writeStringField("name", name);
      }
      json.writeBooleanField("isPromote", promote);
      if (proposer != 0) {
        writeUnsigned(json, PROPOSER, proposer);
        writeUnsigned(json, REQUEST_ID, requestId);
      }
      json.writeEndObject();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return Bytes.wrap(bytes.toByteArray());
  }

  /// Decodes the output of [#encode()] or of etcd. Empty bytes give a context with only the ID.
  ///
  /// @throws IllegalArgumentException if the bytes are not JSON
  public static ConfigChangeContext decode(long memberId, Bytes bytes) {
    if (bytes.size() == 0) {
      return new ConfigChangeContext(memberId, List.of(), false, "", false, 0, 0);
    }
    JsonNode root = parse(bytes);
    return new ConfigChangeContext(
        memberId,
        readStrings(root, "peerURLs"),
        root.path("isLearner").asBoolean(false),
        root.path("name").asText(""),
        root.path("isPromote").asBoolean(false),
        readUnsigned(root, PROPOSER),
        readUnsigned(root, REQUEST_ID));
  }

  static JsonNode parse(Bytes bytes) {
    try {
      return JSON.readTree(bytes.unwrap());
    } catch (IOException malformed) {
      throw new IllegalArgumentException("a membership change has an invalid context", malformed);
    }
  }

  static List<String> readStrings(JsonNode root, String field) {
    List<String> texts = new ArrayList<>();
    root.path(field).forEach(text -> texts.add(text.asText()));
    return texts;
  }

  private static void writeUnsigned(JsonGenerator json, String field, long value)
      throws IOException {
    json.writeFieldName(field);
    json.writeNumber(new BigInteger(Long.toUnsignedString(value)));
  }

  private static long readUnsigned(JsonNode root, String field) {
    return root.path(field).bigIntegerValue().longValue();
  }
}
