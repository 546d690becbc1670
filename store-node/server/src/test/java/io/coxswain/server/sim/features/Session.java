package io.coxswain.server.sim.features;

import static io.coxswain.server.sim.model.AuthModel.ROOT;
import static io.coxswain.server.sim.model.KeyHistory.UNBOUNDED;
import static io.coxswain.server.sim.model.KeyHistory.isWithin;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.model.KeyModel;
import io.coxswain.server.sim.model.StateModel;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.List;
import java.util.Set;

/// The parts that the clients of one cluster share. A recovery or a restore starts a new session.
record Session(
    SimulatedCluster cluster,
    Set<Feature> features,
    ModelObserver model,
    CheckedClient client,
    SeededRandomness random) {
  static final List<String> USERS = List.of("ann", "bob");

  /// They sort after the keys of all other clients, so that an open-ended deletion spares those.
  static final List<String> PREFIXES = List.of("x/a/", "x/b/", "x/c/");

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  StateModel state() {
    return model.state();
  }

  String anyUser() {
    if (!has(Feature.USERS) || random.chance(0.03)) {
      return "";
    }
    return random.chance(0.4) ? ROOT : random.oneOf(USERS);
  }

  /// Usually root.
  String administrator() {
    return random.chance(0.85) ? ROOT : anyUser();
  }

  /// One of few, so that requests meet. Some are not UTF-8, or directly follow another key.
  ByteString key() {
    return ByteString.copyFrom(
        random.oneOf(PREFIXES) + random.oneOf(List.of("", "1", "1\0", "2", "\377")), ISO_8859_1);
  }

  /// The end of a range that is not empty.
  ByteString endFrom(ByteString key) {
    ByteString end = random.chance(0.25) ? UNBOUNDED : key();
    return isWithin(key, key, end) ? end : ByteString.EMPTY;
  }

  /// Near the newest or the compacted revision, on either side.
  long revision() {
    KeyModel keys = state().keys();
    return Math.max(
        1,
        random.chance(0.2)
            ? keys.compacted() - 1 + random.below(3)
            : keys.revision() + 3 - random.below(60));
  }

  /// Usually a lease that exists, but never one of `LeaseClients`.
  long lease() {
    List<Long> granted =
        state().leases().keySet().stream().filter(id -> id < 0 || id > Integer.MAX_VALUE).toList();
    return granted.isEmpty() || random.chance(0.1) ? unusedOrGrantedLease() : random.oneOf(granted);
  }

  /// One of a few IDs that are granted again and again.
  long unusedOrGrantedLease() {
    return random.oneOf(List.of(-1L, Long.MIN_VALUE, Long.MAX_VALUE, 1L << 40));
  }

  /// Proposes a request with a member's own authority.
  void propose(RequestKind kind, Message request) {
    cluster.call(
        cluster.anyHost(), member -> member.requests().propose(kind, request), (_, _) -> {});
  }
}
