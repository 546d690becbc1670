package io.coxswain.server.frontend.gateway.json;

import com.google.common.base.Utf8;
import com.google.protobuf.Message;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.server.frontend.api.response.WatchPieces;
import io.coxswain.server.frontend.gateway.http.Exchange;
import java.util.List;
import java.util.OptionalLong;

/// Prints the messages of a stream as lines of the form `{"result":...}`. The [WatchPieces] of one
/// response become one line. Each line is one HTTP chunk, because clients such as etcd3gw parse each
/// chunk as one JSON document. Confined to the client's event loop.
final class JsonLines {
  private static final String BEGIN = "{\"result\":";
  private static final String END = "}\n";
  private static final String END_OF_RESPONSE = "}" + END;

  private final Exchange exchange;
  private boolean midLine;

  JsonLines(Exchange exchange) {
    this.exchange = exchange;
  }

  /// Returns the size of a list's elements, each with the comma or the bracket that follows it.
  static long sizeOfElements(List<? extends Message> elements) {
    return new JsonChunks("", elements, ",").countRemainingBytes();
  }

  /// Whether further pieces must complete the current line.
  boolean isMidLine() {
    return midLine;
  }

  /// Returns the text of the next message, which must be sent next.
  JsonChunks print(Message message) {
    if (message instanceof WatchResponse piece) {
      if (midLine) {
        return printEvents("", piece);
      }
      OptionalLong eventBytes = WatchPieces.eventBytesOf(piece);
      if (eventBytes.isPresent()) {
        return beginLine(piece, eventBytes.getAsLong());
      }
    }
    JsonChunks line = new JsonChunks(BEGIN, message, END);
    exchange.joinNextWrites(line.countRemainingBytes());
    return line;
  }

  private JsonChunks beginLine(WatchResponse first, long eventBytes) {
    String envelope = Json.print(first.toBuilder().clearEvents().clearFragment().build());
    String before = BEGIN + envelope.substring(0, envelope.length() - 1) + ",\"events\":[";
    exchange.joinNextWrites(Utf8.encodedLength(before) + eventBytes + END_OF_RESPONSE.length());
    return printEvents(before, first);
  }

  private JsonChunks printEvents(String before, WatchResponse piece) {
    midLine = piece.getFragment();
    return new JsonChunks(before, piece.getEventsList(), midLine ? "," : "]" + END_OF_RESPONSE);
  }
}
