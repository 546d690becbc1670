package io.coxswain.server.frontend.api;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.HashResponse;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.server.statemachine.contract.Exports;

/// The exports of a member without a state: each is refused, as by one that is busy with others.
final class NoExports implements Exports {
  @Override
  public void sendSnapshot(Receiver<SnapshotResponse> receiver) {
    receiver.end(WireError.TOO_MANY_REQUESTS.status());
  }

  @Override
  public void sendHash(Receiver<HashResponse> receiver) {
    receiver.end(WireError.TOO_MANY_REQUESTS.status());
  }

  @Override
  public void wake() {}
}
