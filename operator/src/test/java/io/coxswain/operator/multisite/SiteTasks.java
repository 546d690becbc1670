package io.coxswain.operator.multisite;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.coxswain.operator.decision.TaskAnswer;
import io.coxswain.operator.status.TaskStatuses;
import io.coxswain.operator.view.TaskView;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The StoreTasks of one site.
final class SiteTasks {
  private final ModelSite site;
  private final Map<String, TaskView> byName = new LinkedHashMap<>();

  SiteTasks(ModelSite site) {
    this.site = site;
  }

  /// Creates a task with these fields in its spec, and returns its name.
  String create(String fields) {
    String name = "task-" + site.world.nextId();
    site.world.note("%s gets %s: %s".formatted(site.name, name, fields));
    try {
      StoreTaskSpec spec =
          ModelSite.JSON.readValue(
              "{cluster: '%s', %s}".formatted(site.names.name(), fields), StoreTaskSpec.class);
      put(name, site.world.instant(), spec, StoreTaskStatus.UNWRITTEN);
    } catch (JsonProcessingException invalid) {
      throw new IllegalArgumentException(fields, invalid);
    }
    return name;
  }

  /// Creates a task, runs until it has finished, and returns `PHASE: MESSAGE`.
  String run(String fields) {
    String name = create(fields);
    site.world.await(name + " has finished", () -> !get(name).isUnfinished());
    return get(name).status().phase() + ": " + get(name).status().message();
  }

  List<TaskView> open() {
    return byName.values().stream().filter(TaskView::isUnfinished).toList();
  }

  boolean givesUp(String other) {
    return open().stream().anyMatch(task -> task.spec().act().equals("giveUpSite " + other));
  }

  void write(TaskAnswer answer) {
    TaskView task = answer.task();
    if (task.equals(get(task.name()))) {
      put(
          task.name(),
          task.createdAt(),
          task.spec(),
          TaskStatuses.of(answer, site.world.instant()));
    }
  }

  private TaskView get(String name) {
    return Objects.requireNonNull(byName.get(name));
  }

  private void put(String name, Instant createdAt, StoreTaskSpec spec, StoreTaskStatus status) {
    byName.put(
        name,
        new TaskView(
            site.names.namespace(),
            name,
            "uid-of-" + name,
            1,
            "1",
            createdAt,
            spec,
            "",
            List.of(),
            status));
  }
}
