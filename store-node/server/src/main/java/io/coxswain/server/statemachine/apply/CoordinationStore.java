package io.coxswain.server.statemachine.apply;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.coxswain.api.admin.UpdateCoordinationResponse;
import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.server.base.world.StateStore;
import io.coxswain.server.base.world.StateStore.Family;
import java.io.IOException;

/// Stores the coordination record that the operators of several sites share, in the `META` family
/// under `coordination`. The record describes this cluster's members, so it is not copied to
/// snapshot files or to a standby.
final class CoordinationStore {
  private static final byte[] KEY = "coordination".getBytes(US_ASCII);

  private volatile CoordinationRecord current;

  private CoordinationStore(CoordinationRecord current) {
    this.current = current;
  }

  static CoordinationStore load(StateStore.View view) throws IOException {
    byte[] stored = view.get(Family.META, KEY);
    return new CoordinationStore(
        stored == null
            ? CoordinationRecord.getDefaultInstance()
            : CoordinationRecord.parseFrom(stored));
  }

  /// Returns the last applied record. Thread-safe.
  CoordinationRecord current() {
    return current;
  }

  /// Stores `next` if its version is the current version plus 1. Otherwise nothing is stored, and
  /// the response has version 0.
  UpdateCoordinationResponse update(CoordinationRecord next, StateStore.Batch batch) {
    if (next.getVersion() != current.getVersion() + 1) {
      return UpdateCoordinationResponse.getDefaultInstance();
    }
    batch.put(Family.META, KEY, next.toByteArray());
    current = next;
    return UpdateCoordinationResponse.newBuilder().setVersion(next.getVersion()).build();
  }
}
