package io.coxswain.server.frontend.gateway.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.coxswain.server.frontend.gateway.http.Exchange;
import io.coxswain.server.frontend.gateway.http.HttpReply;
import io.coxswain.server.limits.memory.CallOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Prints a large `kv/range` response as JSON, chunk by chunk as it is read. The text equals the
/// output of [Json#print] for the whole message.
final class JsonRange implements ChunkSink {
  /// The size of gRPC's message prefix.
  private static final int PREFIX_BYTES = 5;

  private final Exchange exchange;
  private boolean begun;
  private boolean listBegun;

  /// The bytes of the message that remain, including the prefix.
  private long bytesLeft;

  JsonRange(Exchange exchange) {
    this.exchange = exchange;
  }

  /// Whether a chunked response has started.
  boolean hasBegun() {
    return begun;
  }

  /// @param chunk whole fields of a `RangeResponse`, in their order
  @Override
  public void send(ByteString chunk, ChunkWriteListener sent) {
    ByteString.Output text = ByteString.newOutput(chunk.size());
    try {
      ByteString fields = chunk;
      if (!begun) {
        begun = true;
        exchange.beginResponse(200, Map.of("content-type", HttpReply.JSON));
        bytesLeft = (long) PREFIX_BYTES + chunk.asReadOnlyByteBuffer().getInt(1);
        fields = chunk.substring(PREFIX_BYTES);
      }
      bytesLeft -= chunk.size();
      print(RangeResponse.parseFrom(fields), text);
    } catch (InvalidProtocolBufferException impossible) {
      throw new IllegalStateException("a chunk does not end at a field boundary", impossible);
    } catch (IOException impossible) {
      throw new UncheckedIOException("cannot write to an in-memory buffer", impossible);
    }
    exchange.sendChunks(
        Exchange.splitIntoSlices(text.toByteString()),
        sent::onProgress,
        () -> sent.onComplete(true));
  }

  @Override
  public CallOrigin origin() {
    return exchange.origin();
  }

  @Override
  public boolean acceptsAnyMessage() {
    return false;
  }

  @Override
  public long sizeOfElements(int fieldNumber, List<? extends Message> elements) {
    return JsonLines.sizeOfElements(elements);
  }

  /// Prevents chunks from being split, because only whole protobuf fields can be printed as JSON.
  @Override
  public int maxWriteBytes() {
    return Integer.MAX_VALUE;
  }

  @Override
  public void whenResponseRead(Runnable action) {
    exchange.runOnLoop(() -> exchange.onFinish(action));
  }

  private void print(RangeResponse part, ByteString.Output text) throws IOException {
    if (part.hasHeader()) {
      write("{\"header\":" + Json.print(part.getHeader()), text);
    }
    for (KeyValue keyValue : part.getKvsList()) {
      write(listBegun ? "," : ",\"kvs\":[", text);
      write(Json.print(keyValue), text);
      listBegun = true;
    }
    if (bytesLeft == 0) {
      write(listBegun ? "]" : "", text);
      write(part.getMore() ? ",\"more\":true" : "", text);
      write(part.getCount() > 0 ? ",\"count\":\"%d\"".formatted(part.getCount()) : "", text);
      write("}", text);
    }
  }

  private static void write(String text, ByteString.Output out) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void reset() {
    exchange.abort();
  }

  @Override
  public Optional<String> jsonUserAgent() {
    return Optional.of(exchange.call().header("user-agent").orElse(""));
  }
}
