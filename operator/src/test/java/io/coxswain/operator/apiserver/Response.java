package io.coxswain.operator.apiserver;

import static io.coxswain.operator.apiserver.RecordingApiServer.yaml;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;

/// Writes the response to a request, or upgrades its connection. Runs on the event loop.
public interface Response {
  /// Leaves the client waiting.
  Response NONE = (_, _) -> {};

  void send(ChannelHandlerContext context, FullHttpRequest request);

  static Response of(int code, String body) {
    return (context, _) -> {
      FullHttpResponse http =
          new DefaultFullHttpResponse(
              HttpVersion.HTTP_1_1,
              HttpResponseStatus.valueOf(code),
              Unpooled.copiedBuffer(body, UTF_8));
      HttpUtil.setContentLength(http, http.content().readableBytes());
      var _ = context.writeAndFlush(http);
    };
  }

  static Response failure(int code, String message) {
    ObjectNode status = (ObjectNode) yaml("apiVersion: v1\nkind: Status\nstatus: Failure");
    return of(code, status.put("code", code).put("message", message).toString());
  }
}
