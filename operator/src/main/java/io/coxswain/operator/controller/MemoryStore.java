package io.coxswain.operator.controller;

import io.coxswain.operator.assess.MemoryUpdate;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.decision.Refusals;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Holds each cluster's [ClusterMemory] between reconciles.
final class MemoryStore {
  private final Map<ClusterNames, Entry> byCluster = new ConcurrentHashMap<>();

  /// The UID keeps a recreated cluster from inheriting its predecessor's memory.
  private record Entry(String uid, ClusterMemory memory) {}

  ClusterMemory memoryOf(ClusterNames names, String uid) {
    return Optional.ofNullable(byCluster.get(names))
        .filter(entry -> entry.uid().equals(uid))
        .map(Entry::memory)
        .orElse(ClusterMemory.EMPTY);
  }

  /// Records the members' health. This runs before any write, because a failed write aborts the
  /// reconcile, and an unhealthy voter would then go unrecorded.
  void recordObservation(ClusterView view) {
    ClusterMemory next = MemoryUpdate.of(view, Map.of());
    byCluster.put(view.names(), new Entry(view.uid(), next));
  }

  /// Records the result of a reconcile: the applied objects and the outcome of its step.
  void recordOutcome(
      ClusterView view, Map<ObjectView.Key, String> applied, Decision decision, Outcome outcome) {
    ClusterMemory next = MemoryUpdate.of(view, applied);
    if (decision instanceof Decision.Act(var step, var _, var _)) {
      next = Refusals.withOutcome(next, view, step, outcome.failureReason());
    }
    byCluster.put(view.names(), new Entry(view.uid(), next));
  }

  int size() {
    return byCluster.size();
  }

  void forget(ClusterNames names) {
    byCluster.remove(names);
  }
}
