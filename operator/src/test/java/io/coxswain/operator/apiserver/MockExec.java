package io.coxswain.operator.apiserver;

import static io.coxswain.operator.apiserver.RecordingApiServer.yaml;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/// The server side of Kubernetes' WebSocket exec. It records the request, and sends the prepared standard output in frames of one byte.
public final class MockExec {
  private static final int STDOUT = 1;
  private static final int STDERR = 2;
  private static final int STATUS = 3;

  public volatile String out = "";
  public volatile String err = "";

  /// Empty: the connection closes without a status.
  public volatile OptionalInt exitCode = OptionalInt.of(0);

  public volatile Map<String, List<String>> parameters = Map.of();

  void open(ChannelHandlerContext context, FullHttpRequest request) {
    parameters = new QueryStringDecoder(request.uri()).parameters();
    var _ =
        new WebSocketServerHandshakerFactory(request.uri(), "v4.channel.k8s.io", false)
            .newHandshaker(request)
            .handshake(context.channel(), request)
            .addListener(_ -> respond(context.channel()));
  }

  private void respond(Channel client) {
    for (byte one : out.getBytes(UTF_8)) {
      send(client, STDOUT, one);
    }
    send(client, STDERR, err.getBytes(UTF_8));
    exitCode.ifPresent(code -> send(client, STATUS, status(code).getBytes(UTF_8)));
    var _ = client.writeAndFlush(new CloseWebSocketFrame(1000, ""));
  }

  private static String status(int code) {
    return yaml(code == 0
            ? "status: Success"
            : "status: Failure\nreason: NonZeroExitCode\ndetails: {causes: [{reason: ExitCode, message: '%d'}]}"
                .formatted(code))
        .toString();
  }

  private static void send(Channel client, int stream, byte... bytes) {
    var _ =
        client.write(
            new BinaryWebSocketFrame(Unpooled.buffer().writeByte(stream).writeBytes(bytes)));
  }
}
