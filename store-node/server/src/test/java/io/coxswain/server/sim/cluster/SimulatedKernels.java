package io.coxswain.server.sim.cluster;

import io.coxswain.server.base.platform.TcpInfo;
import java.util.function.Consumer;

/// What the kernels of the hosts add to a probe, and what they report to the meters of a member.
public interface SimulatedKernels {
  /// @param direct whether `kernel` covers the whole path
  record Echo(long roundTripNanos, TcpInfo kernel, boolean direct, long retransmissions) {}

  /// Sends a probe, and calls back when its echo has arrived.
  void probe(String from, String to, Consumer<Echo> arrived);

  /// A file below `/proc` or `/sys` of a host; empty if there is none.
  byte[] read(String host, String path);

  /// Adds nothing and reports nothing.
  record Silent(SimulatedCluster cluster) implements SimulatedKernels {
    @Override
    public void probe(String from, String to, Consumer<Echo> arrived) {
      long nanos = cluster.network().delayNanos(from, to) + cluster.network().delayNanos(to, from);
      cluster.world().after(nanos, () -> arrived.accept(new Echo(nanos, TcpInfo.NONE, false, 0)));
    }

    @Override
    public byte[] read(String host, String path) {
      return new byte[0];
    }
  }
}
