package io.coxswain.tools.command;

import io.coxswain.api.standby.ReplicatorReport;
import io.coxswain.tools.archive.ArchivedLog;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.process.StatusServer;
import io.coxswain.tools.standby.PairMonitor;
import io.coxswain.tools.standby.PreviousPassword;
import io.coxswain.tools.standby.Promoter;
import io.coxswain.tools.standby.PromotionRequests;
import io.coxswain.tools.standby.PromotionRequests.Kind;
import io.coxswain.tools.standby.Replicator;
import io.coxswain.tools.standby.ReplicatorLoop;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/// Runs the replicator of the local cluster.
@Command(
    name = "run",
    defaultValueProvider = StandbyRunCommand.OptionalStorage.class,
    description = {
      "Run the replicator of the local cluster. In a standby it replays the primary's Raft log. It"
          + " also fences a superseded primary, and checks whether the standby could take over. Run"
          + " one in each site.",
      "With --storage, it reads entries that the primary has released from the primary's backups.",
      "With a request token, POST /requests/NAME promotes the local cluster, by force if NAME"
          + " starts with force-. The prefix force-unfence- adds --unfence, and fence- runs standby"
          + " fence."
    })
final class StandbyRunCommand implements Callable<Integer> {
  @Mixin PairOptions pair = new PairOptions();
  @Mixin StorageOptions backups = new StorageOptions();
  @Mixin TokenOptions tokens = new TokenOptions();

  @Option(
      names = "--port",
      description = "HTTP port for /status, /metrics and /requests. Default: ${DEFAULT-VALUE}.")
  int port = StatusServer.PORT + 1;

  @Mixin ListenAddress listen = new ListenAddress();

  /// Makes `--storage` optional: picocli does not require an option that has a default.
  static final class OptionalStorage implements IDefaultValueProvider {
    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
      return argument instanceof OptionSpec option && option.longestName().equals("--storage")
          ? ""
          : null;
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Replicator replicator = new Replicator(pair.connect(), archive());
    PairMonitor monitor = new PairMonitor(pair.connect(), pair::certificateExpiry);
    ReplicatorLoop loop = new ReplicatorLoop(replicator, monitor);
    PromotionRequests requests = new PromotionRequests(this::promote, Thread::startVirtualThread);
    try (StatusServer server =
        new StatusServer(listen.withPort(port), () -> report(loop, requests))) {
      tokens
          .token()
          .ifPresent(token -> {
            server.acceptRequests(token, requests::accept);
            server.acceptPosts(
                "/spec/", token, result -> monitor.setSpecDiffers(result.equals("differs")));
          });
      server.servePublic("/metrics", loop::metrics);
      loop.start(Commands::haltOnCrash);
      if (pair.local.credentials != null) {
        new PreviousPassword(pair.local.credentials, replicator::status, pair::logInLocally)
            .start(Commands::haltOnCrash);
      }
      Thread.currentThread().join();
    }
    return 0;
  }

  private ReplicatorReport report(ReplicatorLoop loop, PromotionRequests requests) {
    ReplicatorReport.Builder report =
        loop.report().toBuilder().addAllWarnings(pair.certificateWarnings());
    requests.lastRequest().ifPresent(report::setLastRequest);
    return report.build();
  }

  private void promote(Kind kind, Consumer<String> progress) throws IOException {
    pair.withPromoter(
        progress,
        switch (kind) {
          case SWITCH -> Promoter::switchOver;
          case FENCE -> Promoter::fenceLocal;
          case FORCE, UNFENCE ->
              promoter -> promoter.forcePromotion(Promoter.BUMP_REVISION, kind == Kind.UNFENCE);
        });
  }

  private Optional<ArchivedLog> archive() throws IOException {
    return backups.storage.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ArchivedLog(
                new Archives(
                    backups.openStore(), backups.codec(), backups.scratch.openUntilExit())));
  }
}
