package io.coxswain.server.frontend.gateway.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Parses protobuf messages from JSON by the rules of Go's `protojson`, which etcd's gateway uses.
/// A field may have its proto name or its JSON name, `null` means unset, unknown fields are
/// skipped, and duplicate fields are rejected.
final class ProtoJsonReader {
  /// The maximum nesting depth, which is the same as over gRPC.
  private static final int DEPTH_MAX = 100;

  private final JsonParser json;
  private final ProtoJsonScalars scalars;
  private int depth;

  ProtoJsonReader(JsonParser json) {
    this.json = json;
    this.scalars = new ProtoJsonScalars(json);
  }

  /// Reads the message that starts at the parser's current token.
  ///
  /// @throws IOException if the input is malformed or does not match the message type
  Message read(Message prototype) throws IOException {
    Message.Builder message = prototype.newBuilderForType();
    readInto(message);
    return message.build();
  }

  private void readInto(Message.Builder message) throws IOException {
    expect(JsonToken.START_OBJECT);
    if (++depth > DEPTH_MAX) {
      throw new InvalidProtocolBufferException("proto: exceeded max recursion depth");
    }
    Set<FieldDescriptor> seen = new HashSet<>();
    while (json.nextToken() != JsonToken.END_OBJECT) {
      String name = scalars.requireWellFormed(json.currentName());
      Optional<FieldDescriptor> field = findField(message.getDescriptorForType(), name);
      json.nextToken();
      if (field.isEmpty()) {
        json.skipChildren();
      } else if (!seen.add(field.get())) {
        throw scalars.parseError("duplicate field \"%s\"".formatted(name));
      } else if (json.currentToken() != JsonToken.VALUE_NULL) {
        readField(field.get(), message);
      }
    }
    depth--;
  }

  private static Optional<FieldDescriptor> findField(Descriptor message, String name) {
    return message.getFields().stream()
        .filter(field -> field.getJsonName().equals(name) || field.getName().equals(name))
        .findFirst();
  }

  private void readField(FieldDescriptor field, Message.Builder message) throws IOException {
    if (field.isRepeated()) {
      expect(JsonToken.START_ARRAY);
      while (json.nextToken() != JsonToken.END_ARRAY) {
        readValue(field, message).ifPresent(value -> message.addRepeatedField(field, value));
      }
      return;
    }
    OneofDescriptor choice = field.getContainingOneof();
    if (choice != null && message.hasOneof(choice)) {
      throw scalars.parseError("oneof %s is already set".formatted(choice.getFullName()));
    }
    readValue(field, message).ifPresent(value -> message.setField(field, value));
  }

  /// Reads one value. Returns empty for an unknown enum name.
  private Optional<Object> readValue(FieldDescriptor field, Message.Builder message)
      throws IOException {
    if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
      return scalars.read(field);
    }
    Message.Builder inner = message.newBuilderForField(field);
    readInto(inner);
    return Optional.of(inner.build());
  }

  private void expect(JsonToken token) throws IOException {
    if (json.currentToken() != token) {
      throw scalars.parseError("unexpected token " + scalars.tokenExcerpt());
    }
  }
}
