package io.coxswain.server.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.LeaseKeepAliveResponse;
import io.coxswain.server.sim.SimulatedWorld;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.rpc.SimulatedApi;
import io.coxswain.server.sim.rpc.SimulatedCall;
import io.grpc.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A client with one endpoint and one `LeaseKeepAlive` stream, paced like etcd's Go client. It
/// renews its lease after a third of the TTL, and repeats a renewal or reopens the stream twice a
/// second. It fails the run if it gets no response for a whole TTL, or if its lease has ended.
public final class KeepAliveClient implements SimulatedCall.Receiver {
  private static final long SECOND = 1_000_000_000L;

  private final SimulatedWorld world;
  private final SimulatedApi api;
  private final String member;
  private final long heldId;
  private final long ttlNanos;
  private final Map<Long, LongConsumer> others = new LinkedHashMap<>();
  private @Nullable SimulatedCall stream;
  private long renewedNanos;

  /// @param heldId a lease that has just been granted
  public KeepAliveClient(SimulatedWorld world, SimulatedHost host, long heldId, long ttlSeconds) {
    this.world = world;
    this.api = new SimulatedApi(world, host);
    this.member = host.name();
    this.heldId = heldId;
    this.ttlNanos = ttlSeconds * SECOND;
    this.renewedNanos = world.nowNanos();
    tick();
  }

  /// Renews another lease once, on the same stream.
  ///
  /// @param onTtl receives the TTL of the response
  public void renewOnce(long id, LongConsumer onTtl) {
    others.put(id, onTtl);
    send(id);
  }

  private void tick() {
    long silentNanos = world.nowNanos() - renewedNanos;
    assertThat(silentNanos)
        .as("the time without a renewal through member %s", member)
        .isLessThan(ttlNanos);
    if (stream == null) {
      stream = api.open(LeaseGrpc.getLeaseKeepAliveMethod(), "", this);
      stream.readPromptly();
      others.keySet().forEach(this::send);
    }
    if (silentNanos >= ttlNanos / 3) {
      send(heldId);
    }
    world.after(SECOND / 2, this::tick);
  }

  private void send(long id) {
    if (stream != null) {
      stream.send(LeaseKeepAliveRequest.newBuilder().setID(id).build());
    }
  }

  @Override
  public void onMessage(Message message) {
    LeaseKeepAliveResponse response = (LeaseKeepAliveResponse) message;
    if (response.getID() == heldId) {
      assertThat(response.getTTL())
          .as("the TTL of a lease that is renewed through member %s", member)
          .isPositive();
      renewedNanos = world.nowNanos();
    } else {
      others.remove(response.getID()).accept(response.getTTL());
    }
  }

  @Override
  public void onClose(Status status) {
    stream = null;
  }
}
