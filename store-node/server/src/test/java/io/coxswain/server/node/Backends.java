package io.coxswain.server.node;

import io.coxswain.api.etcd.HashResponse;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.statemachine.auth.Authentication;
import io.coxswain.server.statemachine.contract.Exports;

/// Connects parts of the client API to a simulated member in the way that [StoreNode] does.
public final class Backends {
  private Backends() {}

  /// The backend of a member that exports no snapshot files.
  public static ApiBackend of(MemberCore.Running member, Authentication authentication) {
    return StoreNode.createApiBackend(
        member, new NoExports(), new Ledger(MemoryPlan.DEFAULT), authentication);
  }

  public static ApiBackend of(
      MemberCore.Running member, Exports exports, Ledger memory, Authentication authentication) {
    return StoreNode.createApiBackend(member, exports, memory, authentication);
  }

  private static final class NoExports implements Exports {
    @Override
    public void sendSnapshot(Receiver<SnapshotResponse> receiver) {
      throw new UnsupportedOperationException("a simulated member exports nothing");
    }

    @Override
    public void sendHash(Receiver<HashResponse> receiver) {
      throw new UnsupportedOperationException("a simulated member exports nothing");
    }

    @Override
    public void wake() {}
  }
}
