package io.coxswain.cli.command;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.screen.Units;
import io.coxswain.client.Connection;
import io.coxswain.crd.v1alpha1.StoreBackup;
import io.coxswain.crd.v1alpha1.StoreBackupSpec;
import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import io.grpc.Channel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "backup",
    description =
        "Take a snapshot and save it to the backup storage (spec.backup) or to a local file.")
final class BackupCommand extends Subcommand {
  private static final int SHA256_BYTES = 32;
  private static final String TO_A_FILE = "Use --to FILE to save a snapshot to a local file.";

  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description =
          "Save to this local file, in the format of etcdctl snapshot save. The file is not"
              + " encrypted.")
  @Nullable Path file;

  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (Cluster cluster = target().openCluster(name)) {
      if (file != null) {
        saveSnapshot(cluster, file);
      } else if (cluster instanceof KubernetesCluster kubernetes) {
        submitStoreBackup(kubernetes);
      } else {
        throw new UserError("backup storage is available only for a StoreCluster. %s", TO_A_FILE);
      }
    }
    return 0;
  }

  private void submitStoreBackup(KubernetesCluster cluster) throws InterruptedException {
    if (cluster.fetchStoreCluster().getSpec().backup() == null) {
      throw new UserError(
          "%s has no backup storage, because spec.backup is not set (see docs/backup.md). %s",
          cluster.displayName(), TO_A_FILE);
    }
    StoreBackup backup = new StoreBackup();
    backup.setSpec(new StoreBackupSpec(cluster.names().name()));
    requests.submit(cluster, terminal(), "backup", backup, BackupCommand::progress);
  }

  private static Optional<Requests.Progress> progress(StoreBackup backup) {
    StoreBackupStatus status = backup.getStatus();
    if (status == null || status.phase() == null) {
      return Optional.empty();
    }
    StoreBackupStatus.Snapshot snapshot = status.snapshot();
    if (status.phase() == StoreBackupStatus.Phase.VERIFIED && snapshot != null) {
      return Optional.of(
          new Requests.Progress(
              "the StoreBackup %s (revision %d) is verified and stored in %s"
                  .formatted(
                      backup.getMetadata().getName(), snapshot.revision(), snapshot.location()),
              Optional.of(true)));
    }
    return Optional.of(
        new Requests.Progress(
            Objects.requireNonNullElse(status.message(), ""),
            status.phase() == StoreBackupStatus.Phase.PENDING
                ? Optional.empty()
                : Optional.of(false)));
  }

  private void saveSnapshot(Cluster cluster, Path to) throws IOException {
    try (NewFile snapshot = new NewFile(to)) {
      long bytes =
          AnyMemberRequests.sendToAnyMember(
              cluster, cluster.addresses(), member -> saveSnapshot(member, snapshot));
      snapshot.commit();
      terminal()
          .out()
          .printf(
              "Done: saved %s (%s) and verified its checksum. The file contains all values"
                  + " unencrypted.%n",
              to, Units.formatBytes((double) bytes));
    }
  }

  /// Saves a snapshot, verifies its SHA-256 trailer, and returns its size.
  private static long saveSnapshot(Channel member, NewFile snapshot) throws IOException {
    try (OutputStream out = snapshot.openStream()) {
      Connection.saveSnapshot(member, out);
    }
    ByteSource whole = MoreFiles.asByteSource(snapshot.tempFile());
    long content = Math.max(0, whole.size() - SHA256_BYTES);
    if (!Arrays.equals(
        whole.slice(0, content).hash(Hashing.sha256()).asBytes(),
        whole.slice(content, SHA256_BYTES).read())) {
      throw new IOException("the received snapshot does not match its checksum");
    }
    return whole.size();
  }
}
