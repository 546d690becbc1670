package io.coxswain.server.base.platform;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// The first handler of an accepted TCP connection. It closes the connection unless this process holds the other end. Needs Netty's epoll library.
public final class OwnProcessFilter extends ChannelInboundHandlerAdapter {
  private final ChannelHandler next;

  /// @param next takes over an admitted connection
  public OwnProcessFilter(ChannelHandler next) {
    this.next = next;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    if (isFromThisProcess(context.channel())) {
      context.pipeline().replace(this, null, next);
    } else {
      var _ = context.close();
    }
  }

  private static boolean isFromThisProcess(Channel accepted) {
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      return descriptors.anyMatch(descriptor -> isClientSocketOf(descriptor, accepted));
    } catch (IOException unknown) {
      return false;
    }
  }

  private static boolean isClientSocketOf(Path descriptor, Channel accepted) {
    try {
      if (!Files.readSymbolicLink(descriptor).toString().startsWith("socket:")) {
        return false;
      }
      Socket socket = new Socket(Integer.parseInt(descriptor.toFile().getName()));
      return accepted.remoteAddress().equals(socket.localAddress())
          && accepted.localAddress().equals(socket.remoteAddress());
    } catch (IOException | ChannelException closedMeanwhile) {
      return false;
    }
  }
}
