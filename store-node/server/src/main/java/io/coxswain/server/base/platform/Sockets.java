package io.coxswain.server.base.platform;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Selects Netty's transport: epoll if its native library is available, otherwise NIO. Unix sockets
/// require epoll.
public final class Sockets {
  private static final int FILE_TYPE_BITS = 0xF000;
  private static final int SOCKET_TYPE = 0xC000;
  private static final int KEEPALIVE_SECONDS = 30;

  private Sockets() {}

  /// Returns the I/O handler factory for event loops that serve this class's channel types.
  public static IoHandlerFactory ioHandlers() {
    return Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
  }

  /// Returns the server channel type for an address.
  public static Class<? extends ServerChannel> serverChannelType(SocketAddress address) {
    if (address instanceof DomainSocketAddress) {
      return EpollServerDomainSocketChannel.class;
    }
    return Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
  }

  /// Returns the client channel type for a unix socket or for TCP.
  public static Class<? extends Channel> clientChannelType(boolean unix) {
    if (unix) {
      return EpollDomainSocketChannel.class;
    }
    return Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  /// Returns the `SO_KEEPALIVE` value for connections to an address. It is null (unset) for a unix
  /// socket, because Netty would otherwise log a warning for each connection.
  public static @Nullable Boolean keepAliveOption(SocketAddress address) {
    return address instanceof DomainSocketAddress ? null : Boolean.TRUE;
  }

  /// Returns the options for etcd's keepalive period. The kernel's default keeps a connection for
  /// two hours after its other end has vanished, and each partition leaves several.
  ///
  /// Client connections must not use them: with their `TCP_USER_TIMEOUT`, one lost probe would end
  /// the connection.
  public static Map<ChannelOption<Integer>, Integer> keepAlivePeriodOptions(SocketAddress address) {
    if (address instanceof DomainSocketAddress || !Epoll.isAvailable()) {
      return Map.of();
    }
    return Map.of(
        EpollChannelOption.TCP_KEEPIDLE,
        KEEPALIVE_SECONDS,
        EpollChannelOption.TCP_KEEPINTVL,
        KEEPALIVE_SECONDS);
  }

  /// Ends a connection in both directions without waiting for its event loop, which closes the
  /// channel later. Does nothing without epoll.
  public static void shutDownFromAnyThread(Channel connection) {
    if (connection instanceof UnixChannel unix && unix.fd() instanceof Socket socket) {
      try {
        socket.shutdown(true, true);
      } catch (IOException _) {
        // The connection has already ended.
      }
    }
  }

  /// Returns the address of a unix socket to listen on. Binding deletes any file at that path, so
  /// the path must be unused or be a stale socket.
  ///
  /// @throws IOException if the file is not a socket, or a process listens on it
  public static SocketAddress unusedUnixSocket(String file) throws IOException {
    if (!Epoll.isAvailable()) {
      throw new IOException("unix sockets need Linux's epoll", Epoll.unavailabilityCause());
    }
    Path path = Path.of(file);
    if (!Files.isDirectory(path.toAbsolutePath().resolveSibling("."))) {
      throw new IOException("its directory does not exist");
    }
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      int mode = (Integer) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS);
      if ((mode & FILE_TYPE_BITS) != SOCKET_TYPE) {
        throw new IOException("the path exists and is not a socket");
      }
      if (acceptsConnections(path)) {
        throw new BindException("Address already in use");
      }
    }
    return new DomainSocketAddress(file);
  }

  /// Distinct TCP ports that are free at this address at the moment.
  public static List<Integer> freePorts(String host, int count) throws IOException {
    try (Resources bound = new Resources()) {
      List<Integer> ports = new ArrayList<>();
      while (ports.size() < count) {
        ports.add(
            bound
                .add(SocketChannel.open())
                .bind(new InetSocketAddress(host, 0))
                .socket()
                .getLocalPort());
      }
      return ports;
    }
  }

  private static boolean acceptsConnections(Path socket) throws IOException {
    try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      return true;
    } catch (ConnectException refused) {
      return false;
    }
  }
}
