package io.coxswain.tools.command;

import io.coxswain.api.backup.Manifest;
import io.coxswain.server.node.ToolSupport;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.PointInTimeRestore;
import io.coxswain.tools.archive.RecoveryTarget;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.storage.ObjectStore;
import io.coxswain.tools.storage.RelayedStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The flags that select the cluster and the point in time to restore.
final class RecoveryOptions implements SnapshotSource {
  @Mixin StorageOptions storage = new StorageOptions();
  @Mixin TokenOptions tokens = new TokenOptions();

  @Option(
      names = "--agent",
      description =
          "Read the directory --storage through the backup agent that writes to it, such as"
              + " http://10.0.0.1:2382. Requires the agent's token.")
  @Nullable URI agent;

  @Option(
      names = "--cluster-id",
      description =
          "ID of the cluster to restore. Required if the storage location has backups of several"
              + " clusters. If the ID has several histories, append the number that backup list"
              + " shows, such as .2.")
  @Nullable String clusterId;

  @Option(
      names = "--cluster-name",
      description = "Consider only the backups that were taken with this --cluster-name.")
  @Nullable String clusterName;

  @Option(
      names = "--backup",
      description =
          "ID of the snapshot to restore. With --time or --revision, the snapshot from which the"
              + " Raft log is replayed.")
  @Nullable String backup;

  @Option(
      names = "--time",
      description =
          "Restore to this point in time, such as 2026-12-25T04:00:00Z. Default: the latest"
              + " restorable state.")
  @Nullable Instant time;

  @Option(names = "--revision", description = "Restore to exactly this revision.")
  @Nullable Long revision;

  @Option(
      names = "--file",
      description =
          "Restore this file, written by etcdctl snapshot save, instead of a backup. The path is"
              + " relative to --storage.")
  @Nullable String file;

  @Override
  public Scratch openScratch() throws IOException {
    return storage.scratch.open();
  }

  @Override
  public Fetched fetch(Scratch scratch, Path target, Progress progress) throws IOException {
    progress.report("looking for backups");
    RecoveryTarget wanted = target();
    ObjectStore store = openStore();
    if (file != null) {
      if (!Path.of(store.locationOf(file))
          .normalize()
          .startsWith(Path.of(store.locationOf("")).normalize())) {
        throw new IOException(
            "the file %s is outside %s; give a path below that location"
                .formatted(file, store.locationOf("")));
      }
      progress.report("fetching " + file);
      store.get(file, target);
      return new Fetched("the file " + file, 0);
    }
    List<Archive> all = new Archives(store, storage.codec(), scratch).listWithBackups();
    Archive archive = new ArchiveSelector(clusterId, backup).choose(withClusterName(all), store);
    PointInTimeRestore.Result result =
        new PointInTimeRestore(archive, wanted, progress::report)
            .run(ToolSupport::loadSnapshot, scratch, target);
    long highest = result.revision();
    for (Archive other : all) {
      if (!other.equals(archive)) {
        long revision =
            ArchiveSelector.newestBackup(other)
                .filter(newest -> newest.getClusterName().equals(result.base().getClusterName()))
                .map(Manifest::getRevision)
                .orElse(0L);
        highest = Math.max(highest, revision);
      }
    }
    String description =
        "cluster %s at revision %d, as of %s"
            .formatted(Archives.nameOf(archive, all), result.revision(), result.asOf());
    return new Fetched(
        result.endsEarly()
            ? description + ". " + backupsEndEarlyWarning(String.valueOf(time))
            : description,
        highest - result.revision());
  }

  private List<Archive> withClusterName(List<Archive> all) throws IOException {
    List<Archive> matching = new ArrayList<>();
    for (Archive archive : all) {
      if (clusterName == null || archive.belongsTo(clusterName)) {
        matching.add(archive);
      }
    }
    return matching;
  }

  /// Returns the warning for backups that end before `time`. This is not an error, because the
  /// archive of an idle cluster looks the same as one whose newest segments were deleted.
  static String backupsEndEarlyWarning(String time) {
    return "Warning: the backups end before %s. If the cluster was written to in between, those writes are missing; check that the backup agent was running and that no objects were deleted"
        .formatted(time);
  }

  private ObjectStore openStore() throws IOException {
    if (agent == null) {
      return storage.openStore();
    }
    if (!"http".equals(agent.getScheme()) || agent.getHost() == null) {
      throw new IOException("--agent must be a URL such as http://10.0.0.1:2382, was " + agent);
    }
    return new RelayedStore(
        URI.create("http://" + agent.getRawAuthority()),
        storage.storage,
        tokens
            .token()
            .orElseThrow(() ->
                new IOException("--agent requires --request-token-from or COXSWAIN_REQUEST_TOKEN")),
        tokens::secret);
  }

  private RecoveryTarget target() throws IOException {
    if (Stream.of(time, revision, file).filter(Objects::nonNull).count() > 1) {
      throw new IOException("specify only one of --time, --revision and --file");
    }
    if (time != null) {
      TimeArguments.requirePast(time);
    }
    return new RecoveryTarget(
        Optional.ofNullable(backup),
        Optional.ofNullable(time),
        revision == null ? OptionalLong.empty() : OptionalLong.of(revision));
  }
}
