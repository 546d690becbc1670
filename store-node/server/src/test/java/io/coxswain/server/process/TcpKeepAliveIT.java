package io.coxswain.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class TcpKeepAliveIT {
  private static final String HTTP2_PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
  private static final String KEEPALIVE_TIMER = "02:";
  private static final Duration PEER_PERIOD = Duration.ofSeconds(30);
  private static final int MILLIS_PER_TICK = 10;

  @TempDir Path directory;

  @Test
  void probesIdlePeerConnectionsSoonAndClientConnectionsRarely() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      cluster.start();
      MemberProcess member = cluster.member("a");
      assertThat(timeToProbe(member, cluster.peerUrl("a"))).isLessThanOrEqualTo(PEER_PERIOD);
      assertThat(timeToProbe(member, member.clientUrl())).isGreaterThan(PEER_PERIOD);
    }
  }

  private static Duration timeToProbe(MemberProcess member, String url) throws Exception {
    URI address = URI.create(url);
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      // A response shows that the member has set all options of the connection.
      socket.getOutputStream().write(HTTP2_PREFACE.getBytes(UTF_8));
      assertThat(socket.getInputStream().read()).isNotNegative();
      member.await("a keepalive timer at " + url, () -> timer(socket).isPresent());
      return timer(socket).orElseThrow();
    }
  }

  /// The keepalive timer of the member's end of a connection, from the kernel's tables.
  private static Optional<Duration> timer(Socket ours) {
    return Stream.of("tcp", "tcp6")
        .map(Path.of("/proc/net")::resolve)
        .filter(Files::exists)
        .flatMap(table -> lines(table).stream().skip(1))
        .map(line -> line.strip().split(" +", -1))
        .filter(field -> field[1].endsWith(":%04X".formatted(ours.getPort())))
        .filter(field -> field[2].endsWith(":%04X".formatted(ours.getLocalPort())))
        .filter(field -> field[5].startsWith(KEEPALIVE_TIMER))
        .map(field -> Long.parseLong(field[5].substring(KEEPALIVE_TIMER.length()), 16))
        .map(ticks -> Duration.ofMillis(ticks * MILLIS_PER_TICK))
        .findAny();
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
