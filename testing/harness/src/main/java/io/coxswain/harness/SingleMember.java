package io.coxswain.harness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// One running member of Coxswain or of [RealEtcd], for tests that bring their own clients. Their
/// flags may replace its URLs, for example with TLS or Unix sockets.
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
    return start("m1", Checkout.launcher(), directory, MemberUrls.free(), flags);
  }

  static SingleMember start(
      String name, Path program, Path directory, MemberUrls urls, String... flags)
      throws IOException, InterruptedException {
    StoreProcess process =
        new StoreProcess(
            name, directory.resolve(name + ".log"), urls.flagsAlone(directory.resolve(name)));
    process.useProgram(List.of(program.toString()));
    process.startAndAwaitReady(flags);
    return new SingleMember(process, urls);
  }

  public String clientUrl() {
    return urls.client();
  }

  public String peerUrl() {
    return urls.listenPeer();
  }

  public String logTail() {
    return process.logTail();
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
