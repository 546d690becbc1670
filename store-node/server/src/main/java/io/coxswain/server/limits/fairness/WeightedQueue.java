package io.coxswain.server.limits.fairness;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Implements start-time fair queuing. Each flow has a virtual time, which advances by cost divided
/// by weight when it is served. The flow with the earliest virtual time is served next. An idle
/// flow resumes at the queue's virtual time, so it is served soon but earns no credit for being
/// idle. Not thread-safe.
final class WeightedQueue<T> {
  private final Comparator<FlowState> earliestFirst =
      Comparator.<FlowState>comparingDouble(state -> state.time)
          .thenComparingLong(state -> state.number);

  private final Map<Flow, FlowState> flows = new HashMap<>();
  private final NavigableSet<FlowState> backlogged = new TreeSet<>(earliestFirst);

  /// The flows without waiting requests. Each is kept until the queue's virtual time has caught up
  /// with the flow's, so that going idle does not erase its recent usage.
  private final NavigableSet<FlowState> idle = new TreeSet<>(earliestFirst);

  private double virtualTime;
  private long created;

  private final class FlowState {
    private final Flow flow;
    private final long number = created++;
    private final SequencedMap<T, Long> costs = new LinkedHashMap<>();
    private double time = virtualTime;

    FlowState(Flow flow) {
      this.flow = flow;
    }
  }

  void add(Flow flow, T request, long cost) {
    FlowState state = flows.computeIfAbsent(flow, FlowState::new);
    if (state.costs.isEmpty()) {
      idle.remove(state);
      backlogged.add(state);
    }
    state.costs.put(request, cost);
  }

  /// Returns true and charges the flow if a request may skip the queue, which is when the flow has
  /// nothing waiting and has not used more than its share.
  boolean trySkipQueue(Flow flow, long cost) {
    if (flows.containsKey(flow)) {
      return false;
    }
    charge(flows.computeIfAbsent(flow, FlowState::new), cost);
    return true;
  }

  /// Removes a waiting request without charging its flow.
  void remove(Flow flow, T request) {
    FlowState state = flows.get(flow);
    if (state != null && state.costs.remove(request) != null && state.costs.isEmpty()) {
      backlogged.remove(state);
      idle.add(state);
      forgetIdleFlows();
    }
  }

  /// Removes and returns the next request. If there is none, returns null and forgets the past
  /// usage of all flows, because an empty queue means that they are not competing for capacity.
  @Nullable T poll() {
    FlowState next = backlogged.pollFirst();
    if (next == null) {
      flows.clear();
      idle.clear();
      virtualTime = 0;
      return null;
    }
    virtualTime = next.time;
    Map.Entry<T, Long> first = next.costs.pollFirstEntry();
    charge(next, first.getValue());
    forgetIdleFlows();
    return first.getKey();
  }

  private void charge(FlowState state, long cost) {
    state.time += (double) cost / state.flow.weight();
    (state.costs.isEmpty() ? idle : backlogged).add(state);
  }

  private void forgetIdleFlows() {
    while (!idle.isEmpty() && idle.first().time <= virtualTime) {
      flows.remove(idle.removeFirst().flow);
    }
  }
}
