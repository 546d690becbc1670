package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.crd.v1alpha1.BackupStatus;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.RestoreSpecBuilder;
import io.coxswain.crd.v1alpha1.RestoreSpecFromBuilder;
import io.coxswain.crd.v1alpha1.StoreBackup;
import io.coxswain.crd.v1alpha1.StoreBackupStatus;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "restore",
    description =
        "Stop all members and restore the cluster to a backup or a point in time. Lists the backups"
            + " if neither is specified. With --prefix, restore only those keys and stop no"
            + " member.")
final class RestoreCommand extends Subcommand {
  private static final int LISTED_MAX = 10;

  @Parameters(paramLabel = "NAME", description = NAME)
  String name = "";

  @Option(names = "--backup", paramLabel = "NAME", description = "Restore this StoreBackup.")
  @Nullable String backup;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description = "Restore the writes made up to this time, such as 2026-12-25T04:00:00Z.")
  @Nullable String time;

  @Option(names = "--revision", paramLabel = "N", description = "Restore exactly this revision.")
  @Nullable Long revision;

  @Option(
      names = "--users-from-backup",
      description =
          "Also restore the backup's users, passwords and roles, including access that was revoked"
              + " since. Default: keep those of the running cluster.")
  boolean usersFromBackup;

  @Mixin PrefixRestoreOptions prefix = new PrefixRestoreOptions();
  @Mixin Consent consent = new Consent();
  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (prefix.isRequested()) {
      return restorePrefix();
    }
    try (KubernetesCluster cluster =
        target().openKubernetes(name, "Use coxswain-store restore instead; see docs/backup.md.")) {
      StoreCluster resource = cluster.fetchStoreCluster();
      if (Stream.of(backup, time, revision).filter(Objects::nonNull).count() != 1) {
        throw new UserError(
            "specify exactly one of --backup, --time and --revision. %s",
            describeRestorePoints(cluster, resource));
      }
      String moment =
          backup != null
              ? describeBackupTarget(backup, cluster, resource)
              : describePointInTime(cluster, resource);
      consent.require(
          terminal(),
          "This stops all members of %s and discards every write after %s. The current data stays on the volumes until you delete it."
              .formatted(cluster.displayName(), moment),
          cluster.names().name());
      requests.submitTask(
          cluster,
          terminal(),
          "restore",
          StoreTaskSpec.restore(
              cluster.names().name(),
              buildRestoreSpec().withUsersFromBackup(usersFromBackup ? true : null)));
      if (!requests.noWait) {
        terminal()
            .printProgress(
                "The restored cluster runs with one member. Verify the data, then run this command to see how to let the other members join: %s diagnose %s -n %s"
                    .formatted(program(), cluster.names().name(), cluster.names().namespace()));
      }
    }
    return 0;
  }

  private int restorePrefix() throws IOException, InterruptedException {
    if (usersFromBackup) {
      throw new UserError("--prefix restores only keys; remove --users-from-backup.");
    }
    if (backup != null || requests.noWait || (time == null) == (revision == null)) {
      throw new UserError(
          "--prefix takes exactly one of --time and --revision, and neither --backup nor"
              + " --no-wait.");
    }
    try (KubernetesCluster cluster =
        target()
            .openKubernetes(
                name, "Use coxswain-store backup restore-prefix instead; see docs/history.md.")) {
      target().requireNoCredentials();
      return prefix.run(cluster, restorePoint(), consent, terminal());
    }
  }

  private RestoreSpec.At restorePoint() {
    return new RestoreSpec.At(time == null ? null : parseTime(time).toString(), revision);
  }

  private RestoreSpec buildRestoreSpec() {
    return backup != null
        ? RestoreSpecBuilder.builder()
            .from(RestoreSpecFromBuilder.builder().backup(backup).build())
            .build()
        : RestoreSpecBuilder.builder().at(restorePoint()).build();
  }

  private String describeBackupTarget(
      String backup, KubernetesCluster cluster, StoreCluster resource) {
    StoreBackup found =
        Optional.ofNullable(cluster.resourceClient(StoreBackup.class).withName(backup).get())
            .filter(one -> verifiedSnapshot(one).isPresent())
            .orElseThrow(() ->
                new UserError(
                    "there is no verified StoreBackup %s. %s",
                    backup, describeRestorePoints(cluster, resource)));
    String foreign =
        found.getSpec().cluster().equals(cluster.names().name())
            ? ""
            : ", a backup of a DIFFERENT cluster, " + found.getSpec().cluster();
    return "%s (%s%s)".formatted(verifiedSnapshot(found).orElseThrow().takenAt(), backup, foreign);
  }

  /// Describes the target time or revision for the prompt. It first checks that the backups cover
  /// the time.
  private String describePointInTime(KubernetesCluster cluster, StoreCluster resource) {
    Optional<Instant> oldest = earliestRestorableTime(resource);
    Optional<Instant> wanted = Optional.ofNullable(time).map(RestoreCommand::parseTime);
    if (oldest.isEmpty()
        || wanted
            .filter(at -> at.isBefore(oldest.get()) || at.isAfter(Instant.now()))
            .isPresent()) {
      throw new UserError(
          "no backup covers that point in time. %s", describeRestorePoints(cluster, resource));
    }
    return wanted.map(Instant::toString).orElse("revision " + revision);
  }

  private static Instant parseTime(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException malformed) {
      throw new UserError(
          "--time must be an RFC 3339 time with a time zone, such as 2026-12-25T04:00:00Z or"
              + " 2026-12-25T05:00:00+01:00.");
    }
  }

  private static Optional<Instant> earliestRestorableTime(StoreCluster resource) {
    return Optional.ofNullable(KubernetesCluster.status(resource).backup())
        .map(BackupStatus::oldestAt)
        .map(Instant::parse);
  }

  private static Optional<StoreBackupStatus.Snapshot> verifiedSnapshot(StoreBackup backup) {
    return Optional.ofNullable(backup.getStatus())
        .filter(status -> status.phase() == StoreBackupStatus.Phase.VERIFIED)
        .map(StoreBackupStatus::snapshot);
  }

  private static String describeRestorePoints(KubernetesCluster cluster, StoreCluster resource) {
    List<StoreBackup> backups =
        cluster.resourceClient(StoreBackup.class).list().getItems().stream()
            .filter(one -> one.getSpec().cluster().equals(cluster.names().name()))
            .filter(one -> verifiedSnapshot(one).isPresent())
            .sorted(
                Comparator.comparing(
                    one -> String.valueOf(verifiedSnapshot(one).orElseThrow().takenAt()),
                    Comparator.reverseOrder()))
            .limit(LISTED_MAX)
            .toList();
    if (backups.isEmpty()) {
      return cluster.displayName() + " has no verified backups. See docs/backup.md to set them up.";
    }
    return earliestRestorableTime(resource)
            .map("The earliest restorable time is %s. "::formatted)
            .orElse("")
        + backups.stream()
            .map(one ->
                "\n  --backup %s   taken %s, revision %d"
                    .formatted(
                        one.getMetadata().getName(),
                        verifiedSnapshot(one).orElseThrow().takenAt(),
                        verifiedSnapshot(one).orElseThrow().revision()))
            .collect(Collectors.joining("", "Most recent backups:", ""));
  }
}
