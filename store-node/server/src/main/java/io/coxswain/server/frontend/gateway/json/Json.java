package io.coxswain.server.frontend.gateway.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Converts between protobuf and the JSON of etcd's gateway: original field names, 64-bit numbers
/// as strings, bytes as base64, zero values omitted and unknown fields ignored.
public final class Json {
  /// Creates JSON parsers without a limit on string length. None is needed, because the body's size
  /// is checked before parsing.
  private static final JsonFactory DOCUMENTS =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
          .build();

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  /// Matches an escape that protobuf's printer adds for HTML and etcd does not. It also matches an
  /// escaped backslash, so that the text after one is not mistaken for an escape.
  private static final Pattern HTML_ESCAPE =
      Pattern.compile("\\\\(?:\\\\|u(002[67]|003[cde]|202[89]))");

  private Json() {}

  /// Returns the body size limit for a message size limit. Base64 adds a third.
  public static int bodyBytesMax(int messageBytesMax) {
    return (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv(messageBytesMax, 3L) * 4);
  }

  static String print(Message message) {
    try {
      return removeHtmlEscapes(PRINTER.print(message));
    } catch (InvalidProtocolBufferException impossible) {
      throw new IllegalStateException("a message without Any cannot fail to print", impossible);
    }
  }

  private static String removeHtmlEscapes(String json) {
    if (json.indexOf('\\') < 0) {
      return json;
    }
    return HTML_ESCAPE
        .matcher(json)
        .replaceAll(escape ->
            escape.group(1) == null
                ? "$0"
                : Character.toString(Integer.parseInt(escape.group(1), 16)));
  }

  /// Parses the consecutive JSON documents in a body. An empty body yields one empty message.
  ///
  /// @param documentsMax the maximum number to parse; as in etcd, the rest of the body is ignored
  /// @throws InvalidProtocolBufferException if a document is malformed or does not match the
  ///     message type
  static List<Message> parse(byte[] body, Message prototype, int documentsMax)
      throws InvalidProtocolBufferException {
    List<Message> messages = new ArrayList<>();
    try (JsonParser documents = DOCUMENTS.createParser(body)) {
      while (messages.size() < documentsMax && documents.nextToken() != null) {
        messages.add(new ProtoJsonReader(documents).read(prototype));
      }
    } catch (InvalidProtocolBufferException notSuchAMessage) {
      throw notSuchAMessage;
    } catch (JsonProcessingException notJson) {
      throw new InvalidProtocolBufferException(notJson.getOriginalMessage());
    } catch (IOException unreadable) {
      throw new InvalidProtocolBufferException(unreadable);
    }
    if (messages.isEmpty()) {
      messages.add(prototype);
    }
    return messages;
  }

  public static String escape(String text) {
    return new String(JsonStringEncoder.getInstance().quoteAsString(text));
  }
}
