package io.coxswain.operator.controller;

import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.event.EventWriter;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.observe.KubernetesObserver;
import io.coxswain.operator.observe.MemberPoll;
import io.coxswain.operator.observe.NodeWatch;
import io.coxswain.operator.plan.Planner;
import io.coxswain.operator.resource.Ownership;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;

/// A [RecordingApiServer] and an [KubernetesObserver] that reads it.
final class ObservedApiServer implements AutoCloseable {
  static final ClusterNames CONFIG = new ClusterNames("demo", "config");

  final RecordingApiServer server = new RecordingApiServer();
  final KubernetesClient client = server.client();
  final GrpcStoreAdmin store = new GrpcStoreAdmin(MemberDeadlines.uniform(Duration.ofSeconds(1)));
  private final NodeWatch nodes = new NodeWatch(client, () -> 0);
  final KubernetesObserver observer =
      new KubernetesObserver(
          client,
          nodes,
          new MemberPoll(store, Runnable::run),
          Ownership.FORMATS,
          Clock.systemUTC(),
          () -> 0,
          Platform.UPSTREAM);

  ReconcilePass newPass(OperatorMetrics metrics) {
    var planner = new Planner(ModelWorld.SETTINGS);
    var events = new EventWriter(client, Clock.systemUTC());
    var writer = new KubernetesWriter(client);
    return new ReconcilePass(
        ModelWorld.SETTINGS, observer, planner, writer, store, events, metrics);
  }

  /// The view of [#CONFIG], which must exist.
  ClusterView observe() {
    return observer.observe(CONFIG, _ -> ClusterMemory.EMPTY).orElseThrow();
  }

  @Override
  public void close() {
    nodes.close();
    store.close();
    client.close();
    server.close();
  }
}
