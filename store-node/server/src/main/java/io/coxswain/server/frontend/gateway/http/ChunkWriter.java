package io.coxswain.server.frontend.gateway.http;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpServerCodec;

/// Writes the body of one HTTP/1.1 response. Netty's encoder makes a chunk of each write. This class
/// can also spread a chunk over many writes, so that a large one is never in memory as a whole.
final class ChunkWriter {
  private static final String CRLF = "\r\n";

  private final ChannelHandlerContext context;
  private long chunkLength;
  private long bytesLeft;

  ChunkWriter(ChannelHandlerContext context) {
    this.context = context;
  }

  /// Starts a chunk that the following writes must fill exactly.
  void beginChunk(long length) {
    checkState(bytesLeft == 0, "the previous chunk is incomplete");
    chunkLength = length;
    bytesLeft = length;
  }

  /// Writes the next part of the current chunk, or a chunk of its own if none has begun.
  ChannelFuture write(ByteString bytes) {
    ByteBuf content = Unpooled.wrappedBuffer(bytes.asReadOnlyByteBuffer());
    if (bytesLeft == 0 || bytes.isEmpty()) {
      return context.writeAndFlush(new DefaultHttpContent(content));
    }
    checkState(bytes.size() <= bytesLeft, "the chunk is longer than announced");
    String before = bytesLeft == chunkLength ? Long.toHexString(chunkLength) + CRLF : "";
    bytesLeft -= bytes.size();
    String after = bytesLeft == 0 ? CRLF : "";
    // Write from the HTTP codec's own context, which skips the codec, so that it does not frame
    // these bytes as another chunk.
    return context
        .pipeline()
        .context(HttpServerCodec.class)
        .writeAndFlush(Unpooled.wrappedBuffer(ascii(before), content, ascii(after)));
  }

  private static ByteBuf ascii(String text) {
    return Unpooled.wrappedBuffer(text.getBytes(US_ASCII));
  }
}
