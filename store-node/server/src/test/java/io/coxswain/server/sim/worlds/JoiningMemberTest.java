package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.rpc.SimulatedApi;
import io.coxswain.server.sim.rpc.SimulatedCall;
import io.coxswain.server.statemachine.contract.Membership.Change;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// A member that cannot catch up serves its local state after a timeout, but only if it has the cluster's data.
class JoiningMemberTest {
  private static final RangeRequest READ =
      RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).setSerializable(true).build();

  private final SimulatedCluster cluster = new SimulatedCluster(5);

  @Test
  void aMemberWithoutTheClustersDataServesOnlyItsStatus() {
    SimulatedHost joining = addLearner();
    joining.start();
    cluster.await("the learner runs", () -> joining.core().isPresent());
    cluster.network().cut("a", "b");
    SimulatedApi api = new SimulatedApi(cluster.world(), joining);

    assertThat(call(api, KVGrpc.getRangeMethod(), READ)).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(call(api, MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance()))
        .isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(call(api, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance()))
        .isEqualTo(Status.Code.OK);

    cluster.network().heal();
    cluster.await("the learner has caught up", cluster::converged);
    assertThat(call(api, KVGrpc.getRangeMethod(), READ)).isEqualTo(Status.Code.OK);
  }

  @Test
  void aMemberThatHasJoinedServesItsStateAfterARestartWithoutAQuorum() {
    SimulatedHost joined = addLearner();
    joined.start();
    cluster.run(Duration.ofSeconds(10));
    cluster.hosts().forEach(SimulatedHost::kill);
    joined.start();
    cluster.await("the learner runs", () -> joined.core().isPresent());

    assertThat(call(new SimulatedApi(cluster.world(), joined), KVGrpc.getRangeMethod(), READ))
        .isEqualTo(Status.Code.OK);
  }

  private SimulatedHost addLearner() {
    String first = "--initial-cluster=a=http://a:2380";
    cluster.add("a", List.of(first)).start();
    cluster.run(Duration.ofSeconds(10));
    SimulatedHost host =
        cluster.add("b", List.of("--initial-cluster-state=existing", first + ",b=http://b:2380"));
    Change add = new Change.Add(List.of(host.peerUrl()), true);
    var added = cluster.running().getFirst().membership().change(add, OptionalLong.empty());
    cluster.await("the learner is added", added::isDone);
    assertThat(added).isCompleted();
    return host;
  }

  private Status.Code call(SimulatedApi api, MethodDescriptor<?, ?> method, Message request) {
    CompletableFuture<Status> closed = new CompletableFuture<>();
    SimulatedCall call =
        api.open(
            method,
            "",
            new SimulatedCall.Receiver() {
              @Override
              public void onMessage(Message response) {}

              @Override
              public void onClose(Status status) {
                closed.complete(status);
              }
            });
    call.send(request);
    call.halfClose();
    cluster.await("the call ends", closed::isDone);
    return closed.join().getCode();
  }
}
