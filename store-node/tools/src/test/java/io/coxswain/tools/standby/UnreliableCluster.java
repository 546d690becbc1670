package io.coxswain.tools.standby;

import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.server.statemachine.apply.LoggedState;
import java.io.IOException;
import java.util.Optional;

/// A real state machine behind calls that can be disturbed.
final class UnreliableCluster implements Cluster {
  final LoggedState state;

  /// Runs before and after each call, and may fail it.
  Disturbance disturbance = () -> {};

  /// The entries below this index are released.
  long firstIndex = 1;

  interface Disturbance {
    void happen() throws IOException;
  }

  private interface Call<T> {
    T run() throws IOException;
  }

  UnreliableCluster(LoggedState state) {
    this.state = state;
  }

  @Override
  public StandbyStatus describe() throws IOException {
    return disturbed(state::describe);
  }

  @Override
  public StandbyStatus change(StandbyChange.Builder change) throws IOException {
    return disturbed(() -> state.change(change.build()));
  }

  @Override
  public Optional<ReadLogResponse> readLog(long fromIndex) throws IOException {
    return disturbed(
        () -> Optional.of(state.readLog(fromIndex, 20)).filter(_ -> fromIndex >= firstIndex));
  }

  @Override
  public Optional<HashKVResponse> hash(long revision) throws IOException {
    return disturbed(() -> state.hash(revision));
  }

  private <T> T disturbed(Call<T> call) throws IOException {
    disturbance.happen();
    T result = call.run();
    disturbance.happen();
    return result;
  }
}
