package io.coxswain.server.frontend.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2ChannelDuplexHandler;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2FrameStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;

/// Any bytes on a new connection, heads of HTTP/1.1 and frames of HTTP/2 among them: they are answered or the connection is closed, and
/// others are served on.
public final class PortTarget extends GatewayTarget {
  private static final String JSON = "{\"key\":\"aw==\"}";

  public PortTarget() throws Exception {}

  @Override
  public List<byte[]> examples() {
    return List.of(
        "GET /health HTTP/1.1\r\nHost: a\r\n\r\nHEAD /version HTTP/1.0\r\n\r\n".getBytes(UTF_8),
        "POST /v3/kv/range HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\nExpect: 100-continue\r\n\r\n%s"
            .formatted(JSON.length(), JSON)
            .getBytes(UTF_8),
        "POST /v3/kv/put HTTP/1.1\r\nTransfer-Encoding: chunked\r\nTE: trailers\r\n\r\n%x;a=b\r\n%s\r\n0\r\nX: y\r\n\r\n"
            .formatted(JSON.length(), JSON)
            .getBytes(UTF_8),
        "POST /v3/watch HTTP/1.1\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk\r\nContent-Length: 0\r\n\r\n"
            .getBytes(UTF_8),
        http2("/v3/kv/range", "application/json", JSON.getBytes(UTF_8)),
        http2("/v3/watch", "application/json", "{\"create_request\":{}}".getBytes(UTF_8)),
        http2("/etcdserverpb.KV/Range", "application/grpc", new byte[] {0, 0, 0, 0, 3, 10, 1, 'k'}),
        http2("/etcdserverpb.Watch/Watch", "application/grpc", new byte[] {0, 0, 0, 0, 2, 10, 0}));
  }

  /// What a client sends that opens a connection for one request.
  private static byte[] http2(String path, String contentType, byte[] body) {
    Http2ChannelDuplexHandler streams = new Http2ChannelDuplexHandler() {};
    EmbeddedChannel client =
        new EmbeddedChannel(Http2FrameCodecBuilder.forClient().build(), streams);
    Http2FrameStream stream = streams.newStream();
    DefaultHttp2Headers headers = new DefaultHttp2Headers();
    headers
        .method("POST")
        .path(path)
        .scheme("http")
        .authority("a")
        .set("content-type", contentType);
    client.writeOutbound(
        new DefaultHttp2HeadersFrame(headers, false).stream(stream),
        new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(body), true).stream(stream));
    ByteBuf sent = Unpooled.buffer();
    for (ByteBuf part = client.readOutbound(); part != null; part = client.readOutbound()) {
      sent.writeBytes(part);
      part.release();
    }
    return ByteBufUtil.getBytes(sent);
  }

  @Override
  void send(byte[] input) throws Exception {
    try (Socket socket = server().connect()) {
      socket.getOutputStream().write(input);
      socket.shutdownOutput();
      var _ = socket.getInputStream().readAllBytes();
    } catch (SocketException _) {
      // Closed with bytes unread: the client hears of it in this way.
    }
  }
}
