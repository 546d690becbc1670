package io.coxswain.operator.model;

import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.view.TaskView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The StoreTasks of a cluster.
public final class ModelTasks {
  private final ModelCluster cluster;
  private int versions;

  /// The UIDs of the tasks that were recreated unchanged after they had succeeded.
  private final Set<String> returned = new HashSet<>();

  /// The oldest first.
  public final List<TaskView> all = new ArrayList<>();

  /// Whether listing them fails.
  public boolean unreadable;

  ModelTasks(ModelCluster cluster) {
    this.cluster = cluster;
  }

  /// Somebody creates one, with the cluster's ID if the task needs one.
  public void ask(String name, StoreTaskSpec spec) {
    askAsWritten(
        name,
        spec.needsClusterId() && spec.clusterId() == null
            ? spec.withClusterId(cluster.status.idForTasks(cluster.uid))
            : spec);
  }

  public void askAsWritten(String name, StoreTaskSpec spec) {
    create(name, "uid-of-" + name, spec, "");
  }

  /// A backup or GitOps tool deletes a task and creates it again, with a new UID and without its status.
  ///
  /// @param repeat the annotation that requests it again; empty for none
  public void recreate(TaskView task, String repeat) {
    all.remove(task);
    String uid = "uid-of-%s-%d".formatted(task.name(), versions);
    if (task.status().phase() == Phase.SUCCEEDED && task.repeat().equals(repeat)) {
      returned.add(uid);
    }
    // A person who asks again also writes the present ID.
    boolean asksAgain = !task.repeat().equals(repeat) && task.spec().needsClusterId();
    create(
        task.name(),
        uid,
        asksAgain ? task.spec().withClusterId(cluster.status.idForTasks(cluster.uid)) : task.spec(),
        repeat);
  }

  private void create(String name, String uid, StoreTaskSpec spec, String repeat) {
    all.add(
        new TaskView(
            cluster.names.namespace(),
            name,
            uid,
            1,
            "rv-" + versions++,
            cluster.now(),
            spec,
            repeat,
            List.of(),
            StoreTaskStatus.UNWRITTEN,
            Optional.empty()));
  }

  /// What was asked for and is not over.
  public List<TaskView> open() {
    return all.stream().filter(TaskView::isUnfinished).toList();
  }

  /// Writes the status of a task; answers whether it was still the one that was read.
  boolean write(TaskView task, StoreTaskStatus status) {
    TaskView written = task.withResourceVersion("rv-" + versions++).withStatus(status);
    return Collections.replaceAll(all, task, written);
  }

  /// Whether a task would discard data for a second time.
  boolean repeatsDestruction(TaskView task) {
    StoreTaskSpec spec = task.spec();
    return returned.contains(task.uid())
        && (spec.replaceMember() != null || spec.restore() != null || spec.recoverQuorum() != null);
  }

  Outcome record(Step.RecordTasks step) {
    return cluster.disks.change(step.volume(), volume -> volume.succeededTasks(step.lines()))
        ? new Outcome.Done()
        : new Outcome.NotDone("it is another volume");
  }
}
