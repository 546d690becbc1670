package io.coxswain.tools.command;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.SearchResult;
import io.coxswain.tools.agent.EarlierBackups;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.process.StatusServer;
import io.coxswain.tools.process.Worker;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Reports the backups of a cluster name at `/status` until it is stopped. The operator runs this
/// command in the place of the backup agent before it starts a new cluster.
@Command(
    name = "search",
    hidden = true,
    description = "Report the backups of a cluster name at /status.")
final class SearchCommand implements Callable<Integer> {
  /// A search reads every manifest in the storage.
  private static final Duration INTERVAL = Duration.ofSeconds(20);

  @Mixin StorageOptions storage = new StorageOptions();
  @Mixin ListenAddress listen = new ListenAddress();

  @Option(names = "--cluster-name", required = true, description = "Cluster name to look for.")
  String name = "";

  @Option(names = "--port", description = "HTTP port for /status. Default: ${DEFAULT-VALUE}.")
  int port = StatusServer.PORT;

  private volatile @Nullable SearchResult result;

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (Scratch scratch = storage.scratch.open()) {
      Archives archives = new Archives(storage.openStore(), storage.codec(), scratch);
      Worker worker =
          new Worker(
              () -> {
                result = EarlierBackups.search(archives, name, Instant.now());
                return INTERVAL;
              },
              INTERVAL);
      try (StatusServer _ = new StatusServer(listen.withPort(port), () -> report(worker))) {
        CountDownLatch never = new CountDownLatch(1);
        worker.start(never, Commands::haltOnCrash);
        never.await();
      }
    }
    return 0;
  }

  private AgentReport.Builder report(Worker worker) {
    AgentReport.Builder report = AgentReport.newBuilder();
    worker
        .problem()
        .ifPresentOrElse(
            report::addProblems, () -> Optional.ofNullable(result).ifPresent(report::setSearch));
    return report;
  }
}
