package io.coxswain.operator.plan;

import io.coxswain.api.backup.SearchResult.History;
import io.coxswain.crd.v1alpha1.RestoreSpec;
import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.assess.rollout.Release;
import io.coxswain.operator.assess.rollout.WantedVersion;
import io.coxswain.operator.backup.BackupSearch;
import io.coxswain.operator.backup.RestoreSource;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.PreviousCondition;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Keeps a new cluster from starting empty, or from older data, beside the backups of an earlier
/// cluster with its name. That happens when Git applies a manifest again after a total loss.
final class AwaitBackupSearch implements Rule {
  private static final Duration RECHECK = Duration.ofSeconds(1);
  private static final Duration WRITER_RECHECK = Duration.ofSeconds(10);

  /// The time within which the searching pod responds, which includes pulling its image.
  private static final Duration START_MAX = Duration.ofMinutes(3);

  private static final Release FIRST_WITH_SEARCH = new Release(0, 6);
  private static final int HISTORIES_SHOWN = 10;

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    ClusterView view = situation.view();
    List<String> genesis = view.status().genesis();
    if (genesis == null || view.status().version() == null || !BackupSearch.isNeeded(view)) {
      return Optional.empty();
    }
    VersionStatus version = WantedVersion.initial(view, situation.settings());
    return RestartBootstrap.recordCorrectedVersion(view, genesis, version)
        .or(() ->
            BackupSearch.result(view)
                .map(found -> check(view, found.getHistoriesList()))
                .orElseGet(() -> Optional.of(awaitResult(view, version))));
  }

  private static Optional<Decision> check(ClusterView view, List<History> histories) {
    if (histories.isEmpty()) {
      return Optional.empty();
    }
    if (BackupSearch.choosesSource(view)) {
      return checkLatestIsCertain(histories);
    }
    History latest = histories.getFirst();
    RestoreSpec restore = view.spec().restore();
    if (restore != null
        && RestoreSource.of(view, restore).mayBeHistory(view, latest.getClusterId())) {
      return Optional.empty();
    }
    return Optional.of(
        new Decision.Blocked(
            Reason.EARLIER_BACKUPS_FOUND,
            "the storage has backups of an earlier cluster with this name (%s), and this cluster would start without their data. To restore the latest, delete this StoreCluster and apply it %swith restore: {from: {clusterId: \"%s\"}}. To start without it, run: %s"
                .formatted(
                    describe(histories),
                    view.spec().importFrom() == null ? "" : "without spec.import and ",
                    latest.getClusterId(),
                    view.names().startAnywayCommand(view.uid()))));
  }

  private static Optional<Decision> checkLatestIsCertain(List<History> histories) {
    History latest = histories.getFirst();
    String choose =
        "replace restore.ifAvailable with from: {clusterId: \"%s\"}"
            .formatted(latest.getClusterId());
    if (histories.size() > 1) {
      return Optional.of(
          new Decision.Blocked(
              Reason.EARLIER_BACKUPS_FOUND,
              "the storage has several histories of this name (%s). To restore the latest, %s"
                  .formatted(describe(histories), choose)));
    }
    return latest.getLivingWriter()
        ? Optional.of(
            new Decision.Wait(
                Reason.SEARCHING_BACKUPS,
                "a cluster with this name has written to the backups in the last minute, and the restore waits until it stops. To start a second cluster from its backups, %s"
                    .formatted(choose),
                WRITER_RECHECK))
        : Optional.empty();
  }

  private static String describe(List<History> histories) {
    return histories.stream()
        .limit(HISTORIES_SHOWN)
        .map(one -> "%s, last backup %s".formatted(one.getClusterId(), one.getNewestBackup()))
        .collect(Collectors.joining("; "));
  }

  private static Decision awaitResult(ClusterView view, VersionStatus version) {
    Optional<String> failure =
        BackupSearch.report(view).stream()
            .flatMap(report -> report.getProblemsList().stream())
            .map(problem -> problem.getMessage())
            .findFirst()
            .or(() ->
                Release.parse(version.target())
                    .filter(release -> release.isBefore(FIRST_WITH_SEARCH))
                    .map("the image of release %s cannot search it"::formatted));
    PreviousCondition earlier = PreviousCondition.of(view, "Progressing");
    boolean overdue =
        earlier.hasReason(Reason.BACKUP_SEARCH_FAILING)
            || (earlier.hasReason(Reason.SEARCHING_BACKUPS) && earlier.hasLasted(START_MAX));
    String silence = view.helpers().whyUnresponsive(AuxiliaryPod.BACKUP, view.names());
    if (failure.isEmpty() && !overdue) {
      return new Decision.Wait(
          Reason.SEARCHING_BACKUPS,
          "looking for backups of an earlier cluster with this name: " + silence,
          RECHECK);
    }
    return new Decision.Blocked(
        Reason.BACKUP_SEARCH_FAILING,
        "the cluster does not start, because the storage may have backups of an earlier cluster with this name. Fix the cause below%s. The cause: %s"
            .formatted(
                BackupSearch.choosesSource(view)
                    ? ""
                    : ", or skip the check (%s)"
                        .formatted(view.names().startAnywayCommand(view.uid())),
                failure.orElse(silence)));
  }

  @Override
  public boolean stopsLaterRules() {
    return true;
  }
}
