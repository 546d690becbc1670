package io.coxswain.e2e;

import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.crd.v1alpha1.StoreTaskStatus.Phase;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/// Creates StoreTasks and waits for their results.
final class Tasks {
  private Tasks() {}

  /// A task that is not created yet. `spec` has its fields in YAML's flow style.
  static Resource<StoreTask> of(
      KubernetesClient kubernetes, String namespace, String name, String spec) {
    String manifest =
        """
        apiVersion: coxswain.dev/v1alpha1
        kind: StoreTask
        metadata: {name: %s, namespace: %s}
        spec: {%s}
        """
            .formatted(name, namespace, spec);
    InputStream text = new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8));
    return kubernetes.resources(StoreTask.class).inNamespace(namespace).load(text);
  }

  /// Creates the task, and returns its final status.
  static StoreTaskStatus carryOut(Resource<StoreTask> task) {
    task.create();
    return Await.until(
            "the end of a StoreTask",
            Duration.ofMinutes(5),
            () -> Optional.ofNullable(task.get()).map(StoreTask::getStatus),
            status -> status.map(StoreTaskStatus::phase).filter(Phase::isLast).isPresent())
        .orElseThrow();
  }
}
