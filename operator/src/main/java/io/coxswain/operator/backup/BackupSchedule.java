package io.coxswain.operator.backup;

import io.coxswain.api.schedule.Schedule;
import io.coxswain.crd.v1alpha1.BackupSpec;
import io.coxswain.operator.view.AuxiliaryPod;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import java.util.Optional;

/// Determines the effective snapshot schedule. The API server checks only the shape of
/// `backup.schedule`, so an invalid schedule can reach the operator. That must not stop backups or
/// any other work, such as repairs and certificate renewal.
public final class BackupSchedule {
  private static final String FLAG = "--schedule=";

  private BackupSchedule() {}

  /// An error message if the spec's schedule is invalid, which would make the agent exit; empty if
  /// the schedule is valid or absent.
  public static Optional<String> validationError(ClusterView view) {
    return Optional.ofNullable(view.spec().backup())
        .map(BackupSpec::schedule)
        .flatMap(cron ->
            parseError(cron)
                .map(error ->
                    "backup.schedule '%s' is invalid (%s): give minute, hour, day of month, month and day of week, such as '30 3 * * *'; until then, snapshots follow %s"
                        .formatted(
                            cron,
                            error,
                            deployedSchedule(view)
                                .map("'%s'"::formatted)
                                .orElse("the default schedule"))));
  }

  /// `spec.backup`, with the agent's current schedule in place of an invalid one.
  public static Optional<BackupSpec> effectiveSpec(ClusterView view) {
    return Optional.ofNullable(view.spec().backup())
        .map(spec ->
            spec.schedule() == null || parseError(spec.schedule()).isEmpty()
                ? spec
                : spec.withSchedule(deployedSchedule(view).orElse(null)));
  }

  /// The schedule in the agent's Deployment, if it is valid. An earlier release may have deployed
  /// an invalid one.
  private static Optional<String> deployedSchedule(ClusterView view) {
    ObjectView.Key agent = AuxiliaryPod.BACKUP.deploymentKey(view.names());
    return view.objects().stream()
        .filter(object -> object.key().equals(agent))
        .flatMap(object -> object.arguments().stream())
        .filter(argument -> argument.startsWith(FLAG))
        .map(argument -> argument.substring(FLAG.length()))
        .filter(cron -> parseError(cron).isEmpty())
        .findFirst();
  }

  private static Optional<String> parseError(String cron) {
    try {
      var _ = new Schedule(cron);
      return Optional.empty();
    } catch (IllegalArgumentException invalid) {
      return Optional.of(String.valueOf(invalid.getMessage()));
    }
  }
}
