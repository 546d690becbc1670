package io.coxswain.harness;

import java.io.IOException;
import java.nio.file.Path;

/// One running member as a process, for tests that bring their own clients. Their flags may replace its URLs, for example with TLS or
/// Unix sockets.
public final class SingleMember implements AutoCloseable {
  private final StoreProcess process;
  private final MemberUrls urls;

  private SingleMember(StoreProcess process, MemberUrls urls) {
    this.process = process;
    this.urls = urls;
  }

  /// Starts a cluster of one, and waits until it serves.
  ///
  /// @param directory receives the data directory `m1` and the file `m1.log`
  public static SingleMember start(Path directory, String... flags)
      throws IOException, InterruptedException {
    MemberUrls urls = MemberUrls.free();
    StoreProcess process =
        new StoreProcess(
            "m1", directory.resolve("m1.log"), urls.flagsAlone(directory.resolve("m1")));
    process.startAndAwaitReady(flags);
    return new SingleMember(process, urls);
  }

  public String clientUrl() {
    return urls.client();
  }

  public String peerUrl() {
    return urls.listenPeer();
  }

  /// Sends SIGTERM and waits for the exit.
  public void stop() throws InterruptedException {
    process.stop();
  }

  /// Kills the process.
  ///
  /// @throws HarnessFailure if it has exited by itself
  @Override
  public void close() {
    try (process) {
      process.requireAlive();
    }
  }
}
