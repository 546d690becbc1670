package io.coxswain.operator.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.crd.v1alpha1.Messages;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads and types StoreTasks. Never fails: a cluster is looked after whether anybody's wishes can be read or not. Thread-safe.
final class StoreTaskReader {
  private static final Logger LOG = LoggerFactory.getLogger(StoreTaskReader.class);
  private static final StoreTaskSpec NOTHING_WANTED =
      new StoreTaskSpec("", null, null, null, null, null, null, null);

  private final KubernetesClient client;

  /// Why they can't be read, as it was logged; empty: they can.
  private final AtomicReference<String> told = new AtomicReference<>("");

  StoreTaskReader(KubernetesClient client) {
    this.client = client;
  }

  /// Those that are not over, the oldest first; none where they can't be read, which is logged once.
  List<TaskView> open(Optional<String> namespace) {
    var tasks = client.resources(UntypedStoreTask.class);
    try {
      List<UntypedStoreTask> found =
          namespace
              .map(name -> tasks.inNamespace(name).list())
              .orElseGet(() -> tasks.inAnyNamespace().list())
              .getItems();
      told.set("");
      return found.stream()
          .map(StoreTaskReader::view)
          .filter(task -> task.status().phase() == null || !task.status().phase().isLast())
          .sorted(Comparator.comparing(TaskView::createdAt).thenComparing(TaskView::name))
          .toList();
    } catch (KubernetesClientException unreadable) {
      tell(
          unreadable.getCode() == HttpURLConnection.HTTP_NOT_FOUND
              ? "their definition is missing in this cluster; Helm does not add it to an"
                  + " installation that exists: kubectl apply --server-side --force-conflicts -f"
                  + " helm/coxswain/crds"
              : ApiErrors.describe(unreadable));
      return List.of();
    }
  }

  private void tell(String why) {
    if (!why.equals(told.getAndSet(why))) {
      LOG.atWarn()
          .addKeyValue("reason", why)
          .log("StoreTasks can't be read, so none is carried out");
    }
  }

  static TaskView view(UntypedStoreTask task) {
    ObjectMeta metadata = task.getMetadata();
    List<String> problems = new ArrayList<>();
    StoreTaskSpec spec = spec(task.getSpec(), problems);
    // Nobody knows what was done already for a task whose status somebody has changed.
    StoreTaskStatus status = status(task.getStatus(), problems);
    return new TaskView(
        metadata.getNamespace(),
        metadata.getName(),
        metadata.getUid(),
        Optional.ofNullable(metadata.getGeneration()).orElse(0L),
        metadata.getResourceVersion(),
        Optional.ofNullable(metadata.getCreationTimestamp())
            .map(Instant::parse)
            .orElse(Instant.EPOCH),
        spec,
        problems,
        status);
  }

  private static StoreTaskSpec spec(@Nullable JsonNode raw, List<String> problems) {
    ObjectNode json = StoreClusterReader.object(raw);
    problems.addAll(SchemaCheck.prune(SchemaCheck.TASK, "spec", json));
    try {
      StoreTaskSpec spec = StoreClusterReader.JSON.treeToValue(json, StoreTaskSpec.class);
      if (problems.isEmpty() && !spec.hasOneAct()) {
        problems.add(Messages.TASK_ACT);
      }
      return spec;
    } catch (JsonProcessingException | IllegalArgumentException untyped) {
      problems.add("spec can't be read: " + untyped.getMessage());
      return NOTHING_WANTED;
    }
  }

  private static StoreTaskStatus status(@Nullable JsonNode raw, List<String> problems) {
    ObjectNode json = StoreClusterReader.object(raw);
    problems.addAll(SchemaCheck.prune(SchemaCheck.TASK, "status", json));
    try {
      StoreTaskStatus status = StoreClusterReader.JSON.treeToValue(json, StoreTaskStatus.class);
      if (status.phase() == StoreTaskStatus.Phase.RUNNING && status.begun() == null) {
        problems.add("status.begun is missing");
      }
      return status;
    } catch (JsonProcessingException | IllegalArgumentException untyped) {
      problems.add("status can't be read: " + untyped.getMessage());
      return StoreTaskStatus.UNWRITTEN;
    }
  }
}
