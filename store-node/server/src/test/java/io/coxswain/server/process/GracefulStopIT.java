package io.coxswain.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class GracefulStopIT {
  /// Keeps the leader through the freeze, and lengthens the request timeout.
  private static final List<String> FLAGS = List.of("--election-timeout=10000");

  @TempDir Path directory;

  @Test
  void slowWritesInFlightSucceed() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a", "b", "c"), FLAGS);
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      cluster.start();
      MemberProcess leader = cluster.awaitLeadingMember();
      MemberProcess follower = cluster.memberThat(member -> !member.equals(leader));
      follower.setCallTimeout(Duration.ofMinutes(1));
      assertThat(follower.put("before", "value")).isPositive();

      leader.freeze();
      CompletableFuture<Long> grpc =
          CompletableFuture.supplyAsync(() -> follower.put("grpc", "value"));
      CompletableFuture<HttpResponse<String>> json =
          http.sendAsync(
              HttpRequest.newBuilder(URI.create(follower.clientUrl() + "/v3/kv/put"))
                  .POST(BodyPublishers.ofString("{\"key\":\"anNvbg==\"}"))
                  .build(),
              BodyHandlers.ofString());
      follower.await(
          "two pending writes", () -> metrics(follower).contains("server_proposals_pending 2"));
      follower.expectExit();
      var _ = Programs.run("kill", Long.toString(follower.pid()));
      leader.await(
          "the follower to wait for its writes",
          () -> grpc.isDone() || follower.log().contains("waiting for the writes in flight"));
      leader.thaw();

      assertThat(grpc.join()).isPositive();
      assertThat(json.join().statusCode()).isEqualTo(200);
      assertThat(follower.awaitExit()).isZero();
    }
  }

  private static String metrics(MemberProcess member) {
    try (InputStream page = URI.create(member.clientUrl() + "/metrics").toURL().openStream()) {
      return new String(page.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
