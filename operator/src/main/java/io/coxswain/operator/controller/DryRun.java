package io.coxswain.operator.controller;

import io.coxswain.operator.assess.PlanSettings;
import io.coxswain.operator.observe.KubernetesObserver;
import io.coxswain.operator.observe.MemberPoll;
import io.coxswain.operator.observe.NodeWatch;
import io.coxswain.operator.plan.Forecast;
import io.coxswain.operator.resource.Ownership;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.storeclient.StoreAdmin;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;

/// Observes and plans like a reconcile, but changes nothing. `kubectl coxswain plan` runs it
/// outside the operator.
public final class DryRun {

  private DryRun() {}

  /// @param cluster the current StoreCluster, or the result of a server-side dry run
  /// @param route maps a pod's endpoint to one that the caller can reach
  public static List<Forecast.Stage> forecast(
      UntypedStoreCluster cluster,
      KubernetesClient client,
      UnaryOperator<Endpoint> route,
      PlanSettings settings) {
    try (NodeWatch nodes = new NodeWatch(client, () -> 0);
        StoreAdmin store = new GrpcStoreAdmin(MemberDeadlines.PORT_FORWARD)) {
      if (RbacPermissions.mayWatch(client, new RbacPermissions.Kind("", "nodes"), "")) {
        nodes.start().toCompletableFuture().join();
      }
      KubernetesObserver observer =
          new KubernetesObserver(
              client,
              nodes,
              new MemberPoll(store, Thread::startVirtualThread, route),
              Ownership.FORMATS,
              Clock.systemUTC(),
              () -> 0,
              Platform.UPSTREAM);
      return Forecast.of(observer.observeAsIfApplied(cluster), settings);
    }
  }
}
