package io.coxswain.operator.task;

import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Begun;
import io.coxswain.operator.assess.volume.TerminatingVolumes;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Rule;
import io.coxswain.operator.decision.Situation;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.event.Reason;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Fingerprint;
import io.coxswain.operator.view.TaskView;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Records the destructive StoreTasks that have succeeded, so that a task recreated by a backup or
/// GitOps tool does not run again.
///
/// Such tools drop the status and the UID, and GitOps also drops annotations that are not in Git.
/// So the record is an annotation on every member's PVC, which lasts as long as the data. It has
/// one line per task: the start time, the name, and hashes of the operation and of the annotation
/// [ClusterNames#REPEAT_ANNOTATION]. This class is also the planner rule that copies the record to
/// PVCs that lack it.
public final class SucceededTasks implements Rule {
  /// Ends the line of a `replaceMember` task. Such tasks are frequent, and lose no data if they run
  /// again, so they are counted apart and cannot push another task out of the record.
  private static final String REPLACEMENT = " replaceMember";

  private static final int REPLACEMENTS_MAX = 100;

  /// With the longest names, the record stays below the 256 KiB that annotations may have.
  private static final int OTHERS_MAX = 600;

  private static final int HASH_LETTERS = 12;

  @Override
  public Optional<Decision> evaluate(Situation situation) {
    return planAnnotationUpdate(situation.view(), recordedLines(situation.view()))
        .map(Decision.class::cast);
  }

  /// The next step in recording a task that has just succeeded; empty if the task is already
  /// recorded or is not destructive.
  static Optional<Decision.Act> planRecordSuccess(ClusterView view, TaskView task, Begun begun) {
    String line =
        begun.at()
            + nameAndSpecHash(task)
            + hash(task.repeat())
            + (task.spec().replaceMember() == null ? "" : REPLACEMENT);
    return isDestructive(task.spec())
        ? planAnnotationUpdate(view, Stream.concat(recordedLines(view), Stream.of(line)))
        : Optional.empty();
  }

  /// Why a task that has not started must not run; empty if it may.
  static Optional<String> checkNotRepeated(ClusterView view, TaskView task) {
    String same = nameAndSpecHash(task) + (task.repeat().isEmpty() ? "" : hash(task.repeat()));
    return recordedLines(view)
        .filter(line -> line.contains(same))
        .max(Comparator.naturalOrder())
        .map(line ->
            "a StoreTask with this name and operation already succeeded (it started at %s), and running it again could discard data. To repeat it, delete this task and create it with a new value in the annotation %s, or under another name"
                .formatted(line.substring(0, line.indexOf(' ')), ClusterNames.REPEAT_ANNOTATION))
        .or(() ->
            task.seenUid()
                .filter(first -> !first.equals(task.uid()))
                .map(_ ->
                    "this is a copy of an earlier StoreTask, and running it now could discard data."
                        + " To run it, delete it and create it without the annotation "
                        + TaskView.SEEN_ANNOTATION));
  }

  /// Whether running a task at the wrong time can discard data.
  public static boolean isDestructive(StoreTaskSpec spec) {
    return spec.replaceMember() != null
        || spec.restore() != null
        || spec.recoverQuorum() != null
        || siteOperationOrPromotion(spec).isPresent();
  }

  /// The value to hash for a site operation, fencing or promotion; empty for other tasks. These are
  /// hashed separately, so that the hashes already recorded for other tasks stay valid.
  private static Optional<Object> siteOperationOrPromotion(StoreTaskSpec spec) {
    boolean aboutSites =
        spec.giveUpSite() != null || spec.takeOwnership() != null || spec.endTurn() != null;
    return aboutSites || spec.fence() != null
        ? Optional.of(spec.act())
        : Optional.ofNullable(spec.promote());
  }

  private static String nameAndSpecHash(TaskView task) {
    StoreTaskSpec spec = task.spec();
    return " %s %s "
        .formatted(
            task.name(),
            hash(
                siteOperationOrPromotion(spec)
                    .orElseGet(() ->
                        Arrays.asList(
                            spec.replaceMember(), spec.restore(), spec.recoverQuorum()))));
  }

  private static String hash(Object content) {
    return Fingerprint.of(content).substring(0, HASH_LETTERS);
  }

  private static Stream<String> recordedLines(ClusterView view) {
    return view.volumes().values().stream().flatMap(volume -> volume.succeededTasks().stream());
  }

  private static Optional<Decision.Act> planAnnotationUpdate(
      ClusterView view, Stream<String> lines) {
    List<String> all = lines.distinct().sorted(Comparator.reverseOrder()).toList();
    List<String> newest =
        Stream.concat(
                all.stream().filter(line -> line.endsWith(REPLACEMENT)).limit(REPLACEMENTS_MAX),
                all.stream().filter(line -> !line.endsWith(REPLACEMENT)).limit(OTHERS_MAX))
            .sorted(Comparator.reverseOrder())
            .toList();
    return view.volumes().values().stream()
        // Include a Terminating PVC that is in use, because it may be the only PVC until its data
        // is migrated.
        .filter(volume ->
            view.owns(volume)
                && (!volume.isDeleting() || TerminatingVolumes.isUsedBy(view, volume.pod())))
        .filter(volume -> !volume.succeededTasks().equals(newest))
        .findFirst()
        .map(volume ->
            new Decision.Act(
                new Step.RecordTasks(volume, newest),
                Reason.TASK_IN_PROGRESS,
                "recording the succeeded StoreTasks on PVC " + volume.name()));
  }
}
