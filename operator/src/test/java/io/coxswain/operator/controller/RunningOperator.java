package io.coxswain.operator.controller;

import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.metrics.ApiRequestTimer;
import io.coxswain.operator.metrics.OperatorMetrics;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.view.Platform;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;

/// The whole operator, before a [RecordingApiServer].
public final class RunningOperator implements AutoCloseable {
  private final RecordingApiServer server = new RecordingApiServer();
  private final OperatorMetrics metrics = new OperatorMetrics("1.2.3");
  private final KubernetesClient client = server.client(new ApiRequestTimer(metrics));
  private final GrpcStoreAdmin store =
      new GrpcStoreAdmin(MemberDeadlines.uniform(Duration.ofSeconds(1)));
  private final StoreClusterController controller =
      new StoreClusterController(
          client, Platform.UPSTREAM, store, ModelWorld.SETTINGS, Clock.systemUTC(), metrics);
  private final Operator operator =
      new Operator(overrider -> overrider.withKubernetesClient(client));

  public RecordingApiServer server() {
    return server;
  }

  public OperatorMetrics metrics() {
    return metrics;
  }

  public void start() {
    controller.register(operator, Set.of("demo"));
    operator.start();
    controller.watchTasks(Set.of("demo"));
  }

  @Override
  public void close() {
    operator.stop();
    controller.close();
    store.close();
    client.close();
    server.close();
    metrics.close();
  }
}
