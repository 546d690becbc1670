package io.coxswain.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.harness.SingleMember;
import io.coxswain.server.base.platform.Sockets;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class UnixSocketsIT {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"unix", "unixs"})
  void twoMembersReplicateWithoutAnyPort(String scheme) throws Exception {
    listenOn("a.client").close(); // as a killed member leaves it
    try (ExecutorService beside = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<SingleMember> second = beside.submit(() -> member("b", scheme));
      try (SingleMember first = member("a", scheme);
          SingleMember _ = second.get()) {
        assertThat(post("a.client", "put", "{\"key\":\"aw==\",\"value\":\"dg==\"}"))
            .contains("200 OK");
        assertThat(post("b.client", "range", "{\"key\":\"aw==\"}")).contains("dg==");
        first.stop();
      }
    }
    assertThat(directory.resolve("a.client")).doesNotExist();
  }

  @Test
  void neitherAFileNorTheSocketOfAnotherProgramIsTakenOver() throws IOException {
    Path file = Files.writeString(directory.resolve("notes"), "mine");
    assertThatThrownBy(() -> Sockets.unusedUnixSocket(file.toString()))
        .hasMessageContaining("is not a socket");
    assertThatThrownBy(() -> Sockets.unusedUnixSocket(directory + "/none/a"))
        .hasMessageContaining("directory");
    try (ServerSocketChannel _ = listenOn("taken")) {
      assertThatThrownBy(() -> Sockets.unusedUnixSocket(directory + "/taken"))
          .hasMessageContaining("in use");
    }
  }

  private ServerSocketChannel listenOn(String name) throws IOException {
    return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
        .bind(UnixDomainSocketAddress.of(directory.resolve(name)));
  }

  private SingleMember member(String name, String peerScheme) throws Exception {
    String peers = "%s://%s/".formatted(peerScheme, directory);
    String client = "unix://%s/%s.client".formatted(directory, name);
    return SingleMember.start(
        directory.resolve(name + ".data"),
        "--name=" + name,
        "--peer-auto-tls",
        "--listen-client-urls=" + client,
        "--advertise-client-urls=" + client,
        "--listen-peer-urls=" + peers + name,
        "--initial-advertise-peer-urls=" + peers + name,
        "--initial-cluster=a=%sa,b=%sb".formatted(peers, peers));
  }

  private String post(String socket, String method, String body) throws IOException {
    try (SocketChannel channel =
        SocketChannel.open(UnixDomainSocketAddress.of(directory.resolve(socket)))) {
      channel.write(
          UTF_8.encode(
              "POST /v3/kv/%s HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                  .formatted(method, body.length(), body)));
      return new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
    }
  }
}
