package io.coxswain.operator.controller;

import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.operator.decision.TaskStatusUpdate;
import io.coxswain.operator.observe.ApiErrors;
import io.coxswain.operator.status.TaskStatuses;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the status of StoreTasks. A failed write is logged and left to the next reconcile.
/// Thread-safe.
final class TaskStatusWriter {
  private static final Logger LOG = LoggerFactory.getLogger(TaskStatusWriter.class);

  private final ClusterWriter kubernetes;

  private final AtomicReference<String> lastLoggedError = new AtomicReference<>("");

  TaskStatusWriter(ClusterWriter kubernetes) {
    this.kubernetes = kubernetes;
  }

  /// Writes a task's status if it has changed.
  void write(TaskStatusUpdate update, Instant now) {
    StoreTaskStatus status = TaskStatuses.of(update, now);
    if (status.equals(update.task().status())) {
      return;
    }
    try {
      kubernetes.writeStatus(update.task(), status);
    } catch (KubernetesClientException refusal) {
      String message = ApiErrors.describe(refusal);
      if (!ApiErrors.isOutdated(refusal) && !message.equals(lastLoggedError.getAndSet(message))) {
        LOG.atWarn()
            .addKeyValue(
                "object",
                "StoreTask %s/%s".formatted(update.task().namespace(), update.task().name()))
            .addKeyValue("reason", message)
            .log("cannot update the status of a StoreTask");
      }
    }
  }
}
