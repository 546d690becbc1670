package io.coxswain.tools.command;

import static java.util.Objects.requireNonNull;

import io.coxswain.api.backup.Manifest;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.text.KeyText;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.node.ToolSupport;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.PointInTimeRestore;
import io.coxswain.tools.archive.RecoveryTarget;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.keys.LiveCluster;
import io.coxswain.tools.keys.PrefixRestore;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Rebuilds a past state from the backups, and restores one prefix of the running cluster to that
/// state.
@Command(
    name = "restore-prefix",
    description =
        "Restore the keys with one prefix to a point in time while the cluster keeps serving.")
final class RestorePrefixCommand implements Callable<Integer> {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  @Spec @Nullable CommandSpec spec;
  @Mixin StorageOptions storage = new StorageOptions();
  @Mixin EndpointOptions members = new EndpointOptions();

  @Parameters(paramLabel = "PREFIX", description = "The key prefix. Write any byte as \\xNN.")
  String prefix = "";

  @Option(names = "--time", description = "Restore to this time, such as 2026-12-25T04:00:00Z.")
  @Nullable String time;

  @Option(names = "--revision", description = "Restore to exactly this revision.")
  @Nullable Long revision;

  @Option(names = "--dry-run", description = "List the changes without writing them.")
  boolean dryRun;

  @Option(
      names = {"-y", "--yes"},
      description = "Write the changes.")
  boolean yes;

  @Option(
      names = "--detach-expired",
      description = "Restore keys whose lease is gone without a lease. Default: skip them.")
  boolean detachExpired;

  @Option(
      names = "--recreate-leased",
      description =
          "Attach keys to their former lease again if it still exists. This takes released locks"
              + " again. Default: skip them.")
  boolean recreateLeased;

  @Option(
      names = "--cluster-id",
      description =
          "Read the backups of this cluster ID, as backup list shows it. Default: the ID that the"
              + " members report.")
  @Nullable String clusterId;

  @Option(
      names = "--wait-seconds",
      description =
          "How long to wait for the agent to archive the latest writes. Default: ${DEFAULT-VALUE}.")
  int waitSeconds = 15;

  @Override
  public Integer call() throws IOException, InterruptedException {
    RecoveryTarget target = validatedTarget();
    CommandLine line = requireNonNull(spec).commandLine();
    PrintWriter err = line.getErr();
    ThrottledProgress progress = new ThrottledProgress(err);
    try (Scratch scratch = storage.scratch.openUntilExit();
        LiveCluster cluster = new LiveCluster(members.endpoints())) {
      PrefixRestore restore =
          new PrefixRestore(
              cluster,
              KeyRange.ofPrefix(KeyText.parse(prefix)),
              new PrefixRestore.Leases(detachExpired, recreateLeased),
              new PrefixRestore.Output(line.getOut()::println, err::println, progress));
      ReadLogResponse live = cluster.readLogPosition();
      Archive archive =
          storage.selectArchive(
              clusterId == null ? Long.toHexString(live.getClusterId()) : clusterId, scratch);
      boolean own = isArchiveOf(live, archive);
      if (!own && clusterId == null) {
        throw new IOException(
            "%s holds the backups of another incarnation of this cluster; to restore from them, add --cluster-id %s"
                .formatted(archive.location(), archive.clusterId()));
      } else if (!own) {
        err.println(
            "These are another cluster's backups. An undo needs this cluster's own, so change or"
                + " omit --cluster-id for it.");
      } else if (!awaitArchived(archive, live)) {
        err.printf(
            "Warning: the backups have not reached the cluster's revision %d. A restore cannot be"
                + " undone until they do; check the backup agent.%n",
            live.getRevision());
      }
      new PointInTimeRestore(archive, target, progress)
          .read(
              ToolSupport::loadSnapshot,
              scratch,
              (past, asOf, reachedTarget) -> {
                if (own && !reachedTarget && past.revision() < live.getRevision()) {
                  throw new IOException(
                      "the archived Raft log ends at %s, and may lack writes from before %s; to restore its end, use --revision %d"
                          .formatted(asOf, time, past.revision()));
                }
                if (!own && !reachedTarget) {
                  err.println(RecoveryOptions.backupsEndEarlyWarning(requireNonNull(time)) + ".");
                }
                err.printf("Comparing with revision %d, as of %s.%n", past.revision(), asOf);
                if (dryRun) {
                  restore.dryRun(past);
                } else {
                  restore.run(past, scratch);
                }
              });
    }
    return 0;
  }

  private RecoveryTarget validatedTarget() throws IOException {
    if (prefix.isEmpty()) {
      throw new IOException("the prefix is empty; to restore all keys, use backup restore");
    }
    if ((time == null) == (revision == null)) {
      throw new IOException("specify exactly one of --time and --revision");
    }
    if (!dryRun && !yes) {
      throw new IOException("add --dry-run to list the changes, or --yes to write them");
    }
    if (revision != null) {
      return new RecoveryTarget(Optional.empty(), Optional.empty(), OptionalLong.of(revision));
    }
    Instant wanted = TimeArguments.parseTime("--time", requireNonNull(time));
    TimeArguments.requirePast(wanted);
    return new RecoveryTarget(Optional.empty(), Optional.of(wanted), OptionalLong.empty());
  }

  private static boolean isArchiveOf(ReadLogResponse live, Archive archive) throws IOException {
    long incarnation =
        ArchiveSelector.newestBackup(archive).map(Manifest::getIncarnation).orElse(0L);
    return archive.clusterId().equals(Long.toHexString(live.getClusterId()))
        && (incarnation == 0 || incarnation == live.getIncarnation());
  }

  /// Waits until the archive has the cluster's latest writes, and returns false on timeout. The
  /// agent uploads only every few seconds, and those writes are needed to restore to a recent time
  /// or to undo this restore.
  private boolean awaitArchived(Archive archive, ReadLogResponse live)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    while (true) {
      Optional<Manifest> newest = ArchiveSelector.newestBackup(archive);
      if (newest.isPresent()
          && (newest.get().getRevision() == live.getRevision()
              || archive.lastRestorableIndex(newest.get()) >= live.getAppliedIndex())) {
        return true;
      }
      if (System.nanoTime() - began >= Duration.ofSeconds(waitSeconds).toNanos()) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }
}
