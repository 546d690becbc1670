package io.coxswain.server.frontend.gateway.json;

import com.google.common.base.Utf8;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/// Prints a message of any size as JSON, one chunk at a time. The concatenated chunks equal the
/// output of [Json#print].
final class JsonChunks implements Iterator<ByteString> {
  /// The maximum size of a chunk. A message up to this size is printed whole.
  private static final int CHUNK_BYTES = 64 << 10;

  /// The number of bytes whose Base64 text fills a chunk. A multiple of three needs no padding.
  private static final int BINARY_BYTES = CHUNK_BYTES / 4 * 3;

  private static final int SCALARS_AT_ONCE = 1000;
  private static final Part COMMA = new Part.Text(",");

  private final ArrayDeque<Part> remainingParts = new ArrayDeque<>();

  /// Text that is printed but not yet returned.
  private ByteString printed = ByteString.EMPTY;

  private sealed interface Part {
    record Text(String text) implements Part {}

    /// Bytes that are printed in Base64.
    record Binary(ByteString bytes) implements Part {}

    record Whole(Message message) implements Part {}

    /// A single-field message that is printed without its first `front` and last `back` characters.
    record Inside(Message message, int front, int back) implements Part {}
  }

  /// @param before the text to print before the message
  /// @param after the text to print after the message
  JsonChunks(String before, Message message, String after) {
    this(before, List.of(message), after);
  }

  /// Prints several messages, with commas between them.
  JsonChunks(String before, List<? extends Message> messages, String after) {
    remainingParts.add(new Part.Text(before));
    for (Message message : messages) {
      if (remainingParts.size() > 1) {
        remainingParts.add(COMMA);
      }
      remainingParts.add(new Part.Whole(message));
    }
    remainingParts.add(new Part.Text(after));
  }

  /// Returns the total size of the remaining chunks. It prints them to measure them and discards
  /// the text, so they are printed again when they are sent. The size of a large value is computed
  /// without printing it.
  long countRemainingBytes() {
    printIfEmpty();
    long count = printed.size();
    ArrayDeque<Part> parts = remainingParts.clone();
    while (!parts.isEmpty()) {
      if (parts.peek() instanceof Part.Binary(ByteString bytes)) {
        parts.remove();
        count += 4L * Math.ceilDiv(bytes.size(), 3);
      } else {
        count += Utf8.encodedLength(printFirst(parts));
      }
    }
    return count;
  }

  @Override
  public boolean hasNext() {
    return !printed.isEmpty() || !remainingParts.isEmpty();
  }

  @Override
  public ByteString next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    printIfEmpty();
    ByteString chunk = printed.substring(0, Math.min(printed.size(), CHUNK_BYTES));
    printed = printed.substring(chunk.size());
    return chunk;
  }

  private void printIfEmpty() {
    if (printed.isEmpty()) {
      StringBuilder text = new StringBuilder();
      while (!remainingParts.isEmpty() && text.length() < CHUNK_BYTES) {
        text.append(printFirst(remainingParts));
      }
      printed = ByteString.copyFromUtf8(text.toString());
    }
  }

  /// Removes the first part and returns its text. If the part is too large to print at once, its
  /// unprinted remainder is put back into `parts`.
  private static String printFirst(ArrayDeque<Part> parts) {
    return switch (parts.remove()) {
      case Part.Text(String text) -> text;
      case Part.Binary(ByteString bytes) -> {
        int length = Math.min(bytes.size(), BINARY_BYTES);
        if (length < bytes.size()) {
          parts.addFirst(new Part.Binary(bytes.substring(length)));
        }
        yield Base64.getEncoder().encodeToString(bytes.substring(0, length).toByteArray());
      }
      case Part.Whole(Message message) when message.getSerializedSize() > CHUNK_BYTES -> {
        splitIntoParts(message).reversed().forEach(parts::addFirst);
        yield "";
      }
      case Part.Whole(Message message) -> Json.print(message);
      case Part.Inside(Message message, int front, int back) -> {
        String text = Json.print(message);
        yield text.substring(front, text.length() - back);
      }
    };
  }

  private static List<Part> splitIntoParts(Message message) {
    List<Part> parts = new ArrayList<>();
    message
        .getAllFields()
        .forEach((field, value) -> {
          parts.add(parts.isEmpty() ? new Part.Text("{") : COMMA);
          if (field.isRepeated()) {
            addList(message, field, (List<?>) value, parts);
          } else if (value instanceof Message inner) {
            parts.add(new Part.Text("\"%s\":".formatted(field.getName())));
            parts.add(new Part.Whole(inner));
          } else if (value instanceof ByteString bytes) {
            parts.add(new Part.Text("\"%s\":\"".formatted(field.getName())));
            parts.add(new Part.Binary(bytes));
            parts.add(new Part.Text("\""));
          } else {
            parts.add(new Part.Inside(withOnlyField(message, field, value), 1, 1));
          }
        });
    parts.add(new Part.Text("}"));
    return parts;
  }

  private static void addList(
      Message message, FieldDescriptor field, List<?> values, List<Part> parts) {
    String begin = "\"%s\":[".formatted(field.getName());
    parts.add(new Part.Text(begin));
    int atOnce = field.getJavaType() == JavaType.MESSAGE ? 1 : SCALARS_AT_ONCE;
    for (int from = 0; from < values.size(); from += atOnce) {
      if (from > 0) {
        parts.add(COMMA);
      }
      if (values.get(from) instanceof Message element) {
        parts.add(new Part.Whole(element));
      } else {
        List<?> some = values.subList(from, Math.min(values.size(), from + atOnce));
        parts.add(new Part.Inside(withOnlyField(message, field, some), 1 + begin.length(), 2));
      }
    }
    parts.add(new Part.Text("]"));
  }

  private static Message withOnlyField(Message message, FieldDescriptor field, Object value) {
    return message.newBuilderForType().setField(field, value).build();
  }
}
