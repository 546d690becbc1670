package io.coxswain.client;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Opens connections to the members of a cluster. Each new connection resolves the host names and
/// reads the certificates again.
///
/// @param urls the client URLs; one host name may resolve to several members
/// @param serverName the name that the members' certificates must match, or null for the URL's host
public record Endpoints(
    List<URI> urls, ClientCredentials credentials, @Nullable String serverName) {
  private static final int CLIENT_PORT = 2379;

  /// The keepalive interval. By default, members allow at most one ping every 5 s.
  private static final long PING_SECONDS = 20;

  public Endpoints {
    for (URI url : urls) {
      if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("https?")) {
        throw new IllegalArgumentException(
            url + " is not a valid client URL, such as https://host:2379");
      }
    }
  }

  /// One channel for each address; the caller closes them.
  public List<ManagedChannel> connect() throws IOException {
    List<ManagedChannel> channels = new ArrayList<>();
    for (URI url : urls) {
      for (InetAddress address : resolve(url)) {
        channels.add(
            NettyChannelBuilder.forAddress(
                    new InetSocketAddress(address, url.getPort() < 0 ? CLIENT_PORT : url.getPort()),
                    channelCredentials(url))
                .intercept(Login.interceptorsFor(credentials))
                .overrideAuthority(Objects.requireNonNullElse(serverName, url.getHost()))
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build());
      }
    }
    if (channels.isEmpty()) {
      throw Status.UNAVAILABLE
          .withDescription("cannot resolve any host in " + urls)
          .asRuntimeException();
    }
    return channels;
  }

  private static InetAddress[] resolve(URI url) {
    try {
      return InetAddress.getAllByName(url.getHost());
    } catch (UnknownHostException unresolved) {
      return new InetAddress[0];
    }
  }

  private ChannelCredentials channelCredentials(URI url) throws IOException {
    return url.getScheme().equals("https")
        ? credentials.grpcChannelCredentials()
        : InsecureChannelCredentials.create();
  }
}
