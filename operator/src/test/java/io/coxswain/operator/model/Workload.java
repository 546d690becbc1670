package io.coxswain.operator.model;

import io.coxswain.operator.decision.Step;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeView;
import java.util.Map;
import java.util.SortedMap;

/// The pods and members behind a [ModelCluster], with the invariants that concern them.
public interface Workload {
  SortedMap<String, PodView> pods();

  Map<String, NodeView> nodes();

  StoreAdmin admin();

  /// Checks a step when its first write arrives.
  void check(Step step, ClusterView view);

  Outcome evict(PodView pod);

  Outcome delete(PodView pod);

  Outcome delete(VolumeView volume);
}
