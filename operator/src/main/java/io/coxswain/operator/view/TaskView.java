package io.coxswain.operator.view;

import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import java.time.Instant;
import java.util.List;

/// One StoreTask.
///
/// @param uid its UID
/// @param generation its metadata.generation
/// @param resourceVersion its resourceVersion: precondition of its status write
/// @param createdAt when it was asked for
/// @param spec what is asked for, as far as it can be understood
/// @param repeat the value of [ClusterNames#REPEAT_ANNOTATION]; empty if it is not set
/// @param problems why it can't be carried out as it stands there; empty: it can
/// @param status how far it is
public record TaskView(
    String namespace,
    String name,
    String uid,
    long generation,
    String resourceVersion,
    Instant createdAt,
    StoreTaskSpec spec,
    String repeat,
    List<String> problems,
    StoreTaskStatus status) {
  public TaskView {
    problems = List.copyOf(problems);
  }

  /// Whether the task has not finished.
  public boolean isOpen() {
    return status.phase() == null || !status.phase().isLast();
  }

  /// Whether that is the StoreCluster it names.
  public boolean isAbout(ClusterNames names) {
    return namespace.equals(names.namespace()) && names.name().equals(spec.cluster());
  }

  /// From when on nothing is done for it.
  public Instant deadline() {
    return createdAt.plus(spec.wantedDeadline());
  }
}
