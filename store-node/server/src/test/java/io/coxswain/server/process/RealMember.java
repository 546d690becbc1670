package io.coxswain.server.process;

import io.coxswain.harness.MemberUrls;
import io.coxswain.harness.Poller;
import io.coxswain.server.config.NodeConfig;
import io.coxswain.server.metrics.MetricText;
import io.coxswain.server.node.StoreNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// A cluster of one real member inside this JVM, on loopback, with an empty data directory. It suits tests of the API and the fuzzer,
/// which needs the member's coverage. A test that kills, restarts or limits a member uses the harness's `ProcessCluster`.
public final class RealMember implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final StoreNode member;
  private final String clientUrl;
  private final String peerUrl;

  private RealMember(StoreNode member, String clientUrl, String peerUrl) {
    this.member = member;
    this.clientUrl = clientUrl;
    this.peerUrl = peerUrl;
  }

  /// Starts it and waits until it serves.
  public static RealMember start(Path directory, String... flags) throws Exception {
    MemberUrls urls = MemberUrls.free();
    List<String> arguments = new ArrayList<>(urls.flagsAlone(directory.resolve("m1")));
    arguments.addAll(List.of(flags));
    NodeConfig config =
        NodeConfig.read(
            arguments,
            Map.of(),
            path -> {
              throw new IOException("no file is read here, but " + path + " was asked for");
            });
    StoreNode member =
        StoreNode.start(
            config,
            (where, failure) -> {
              throw new AssertionError(where, failure);
            },
            () -> {
              throw new AssertionError("nobody removes this member");
            });
    member.awaitReady();
    member.bindProcess();
    return new RealMember(member, urls.client(), urls.listenPeer());
  }

  public String clientUrl() {
    return clientUrl;
  }

  public StoreNode node() {
    return member;
  }

  String peerUrl() {
    return peerUrl;
  }

  /// Reads the metrics until `condition` holds, and then once more: a page is written line by line while things
  /// are counted, so what was counted first may still stand above as it was before.
  MetricText awaitMetrics(Predicate<MetricText> condition) throws InterruptedException {
    new Poller(List.of(), PATIENCE).until("the metrics to change", () -> condition.test(scrape()));
    return scrape();
  }

  private MetricText scrape() throws InterruptedException {
    try {
      return MetricText.of(clientUrl);
    } catch (IOException unreachable) {
      throw new UncheckedIOException(unreachable);
    }
  }

  @Override
  public void close() {
    member.stop(false);
  }
}
