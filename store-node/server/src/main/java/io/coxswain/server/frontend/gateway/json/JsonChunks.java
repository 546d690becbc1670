package io.coxswain.server.frontend.gateway.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import io.coxswain.server.frontend.gateway.http.Exchange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/// Prints a message of any size as JSON, one chunk at a time. The concatenated chunks equal the
/// output of [Json#print].
final class JsonChunks implements Iterator<ByteString> {
  /// The target size of a chunk, which its last part may exceed. A message up to this size is
  /// printed whole.
  private static final int CHUNK_BYTES = 64 << 10;

  private static final int SCALARS_AT_ONCE = 1000;
  private static final Part COMMA = new Part.Text(",");

  private final ArrayDeque<Part> remainingParts = new ArrayDeque<>();

  /// The unsent slices of the current chunk. Without slicing, each client's socket buffers would
  /// hold a large value in full.
  private Iterator<ByteString> slices = Collections.emptyIterator();

  private sealed interface Part {
    record Text(String text) implements Part {}

    record Whole(Message message) implements Part {}

    /// A single-field message that is printed without its first `front` and last `back` characters.
    record Inside(Message message, int front, int back) implements Part {}
  }

  /// @param before the text to print before the message
  /// @param after the text to print after the message
  JsonChunks(String before, Message message, String after) {
    remainingParts.add(new Part.Text(before));
    remainingParts.add(new Part.Whole(message));
    remainingParts.add(new Part.Text(after));
  }

  @Override
  public boolean hasNext() {
    return slices.hasNext() || !remainingParts.isEmpty();
  }

  @Override
  public ByteString next() {
    if (!slices.hasNext()) {
      slices = Exchange.splitIntoSlices(printNextChunk());
    }
    return slices.hasNext() ? slices.next() : ByteString.EMPTY;
  }

  private ByteString printNextChunk() {
    if (remainingParts.isEmpty()) {
      throw new NoSuchElementException();
    }
    StringBuilder chunk = new StringBuilder();
    while (!remainingParts.isEmpty() && chunk.length() < CHUNK_BYTES) {
      switch (remainingParts.remove()) {
        case Part.Text(String text) -> chunk.append(text);
        case Part.Whole(Message message) when message.getSerializedSize() > CHUNK_BYTES ->
            splitIntoParts(message).reversed().forEach(remainingParts::addFirst);
        case Part.Whole(Message message) -> chunk.append(Json.print(message));
        case Part.Inside(Message message, int front, int back) -> {
          String text = Json.print(message);
          chunk.append(text, front, text.length() - back);
        }
      }
    }
    return ByteString.copyFromUtf8(chunk.toString());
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
