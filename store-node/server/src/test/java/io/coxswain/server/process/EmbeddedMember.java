package io.coxswain.server.process;

import io.coxswain.harness.MemberUrls;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.node.StoreNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A `StoreNode` inside this JVM, for tests that look into the member: the fuzzer needs its coverage, and others its memory accounting or
/// its garbage collector. Tests of a member's behaviour start it with the harness.
public final class EmbeddedMember implements AutoCloseable {
  private final StoreNode member;
  private final String clientUrl;

  private EmbeddedMember(StoreNode member, String clientUrl) {
    this.member = member;
    this.clientUrl = clientUrl;
  }

  /// Starts it and waits until it serves.
  public static EmbeddedMember start(Path directory, String... flags) throws Exception {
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
    member.bindProcessMetrics();
    return new EmbeddedMember(member, urls.client());
  }

  public String clientUrl() {
    return clientUrl;
  }

  public StoreNode node() {
    return member;
  }

  @Override
  public void close() {
    member.stop(false);
  }
}
