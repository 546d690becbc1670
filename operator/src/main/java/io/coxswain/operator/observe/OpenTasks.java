package io.coxswain.operator.observe;

import io.coxswain.operator.schema.StoreTaskReader;
import io.coxswain.operator.schema.UntypedStoreTask;
import io.coxswain.operator.view.TaskView;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lists the unfinished StoreTasks from the API server. Thread-safe.
final class OpenTasks {
  private static final Logger LOG = LoggerFactory.getLogger(OpenTasks.class);

  private final KubernetesClient client;

  /// The failure that was logged last; empty after a successful list.
  private final AtomicReference<String> lastLoggedError = new AtomicReference<>("");

  OpenTasks(KubernetesClient client) {
    this.client = client;
  }

  /// The unfinished tasks, oldest first. Empty means that they are unknown because the list failed, not that there are none.
  Optional<List<TaskView>> list(Optional<String> namespace) {
    var tasks = client.resources(UntypedStoreTask.class);
    try {
      List<UntypedStoreTask> found =
          namespace
              .map(name -> tasks.inNamespace(name).list())
              .orElseGet(() -> tasks.inAnyNamespace().list())
              .getItems();
      lastLoggedError.set("");
      return Optional.of(
          found.stream()
              .map(StoreTaskReader::view)
              .filter(TaskView::isUnfinished)
              .sorted(Comparator.comparing(TaskView::createdAt).thenComparing(TaskView::name))
              .toList());
    } catch (KubernetesClientException unreadable) {
      logOnce(
          unreadable.getCode() == HttpURLConnection.HTTP_NOT_FOUND
              ? "the StoreTask CRD is not installed, and helm upgrade does not add CRDs; run"
                  + " kubectl apply --server-side --force-conflicts -f helm/coxswain/crds"
              : ApiErrors.describe(unreadable));
      return Optional.empty();
    }
  }

  private void logOnce(String why) {
    if (!why.equals(lastLoggedError.getAndSet(why))) {
      LOG.atWarn()
          .addKeyValue("reason", why)
          .log("cannot list StoreTasks, so no task makes progress");
    }
  }
}
