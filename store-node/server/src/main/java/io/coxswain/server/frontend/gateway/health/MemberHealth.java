package io.coxswain.server.frontend.gateway.health;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.statemachine.contract.Faults;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The health checks of a member. Each returns the reason for its failure, or empty if it passes.
public final class MemberHealth {
  private static final RangeQuery PROBE = RangeQuery.ofKey(ByteString.copyFromUtf8("health"));

  private final MemberFacts facts;
  private final Reads reads;
  private final KvReads kv;

  /// The linearizable read in flight, or null.
  private final AtomicReference<@Nullable CompletableFuture<Optional<String>>> pendingRead =
      new AtomicReference<>();

  public MemberHealth(MemberFacts facts, Reads reads, KvReads kv) {
    this.facts = facts;
    this.reads = reads;
    this.kv = kv;
  }

  List<AlarmType> alarms() {
    return facts.alarms().stream().map(AlarmMember::getAlarm).toList();
  }

  boolean hasLeader() {
    return facts.leaderId() != 0;
  }

  CompletableFuture<Optional<String>> checkNoCorruption() {
    return CompletableFuture.completedFuture(
        alarms().contains(AlarmType.CORRUPT)
            ? Optional.of("alarm activated: CORRUPT")
            : Optional.empty());
  }

  CompletableFuture<Optional<String>> checkNotLearner() {
    return CompletableFuture.completedFuture(
        facts.isLearner() ? Optional.of("not supported for learner") : Optional.empty());
  }

  /// Checks that this member can read its local state.
  CompletableFuture<Optional<String>> checkSerializableRead() {
    return readProbeKeyAfter(CompletableFuture.completedFuture(null));
  }

  /// Checks that a linearizable read succeeds within the request timeout. Concurrent probes share
  /// one read, because reads would otherwise pile up on a partitioned member. If the read outlasts
  /// one probe's timeout, as with a round trip of seconds, the next probe gets its result.
  ///
  /// The check fails immediately while the member is sick or recovering.
  public CompletableFuture<Optional<String>> checkLinearizableRead() {
    Optional<String> sickness = sicknessMessage();
    if (sickness.isPresent()) {
      return CompletableFuture.completedFuture(sickness);
    }
    CompletableFuture<Optional<String>> result = new CompletableFuture<>();
    CompletableFuture<Optional<String>> inFlight = pendingRead.compareAndExchange(null, result);
    if (inFlight != null) {
      return inFlight;
    }
    var _ =
        readProbeKeyAfter(reads.awaitReadIndex())
            .whenComplete((reason, _) -> {
              pendingRead.compareAndSet(result, null);
              result.complete(reason);
            });
    return result;
  }

  /// Fails the pending linearizable read check if the member has become sick. Call it several times
  /// a second.
  public void tick() {
    Optional<String> sickness = sicknessMessage();
    CompletableFuture<Optional<String>> waiting =
        sickness.isPresent() ? pendingRead.getAndSet(null) : null;
    if (waiting != null) {
      waiting.complete(sickness);
    }
  }

  private Optional<String> sicknessMessage() {
    Health health = facts.health();
    if (health.getSickness() != Sickness.NONE) {
      return Optional.of("this member is sick (%s)".formatted(health.getSickness()));
    }
    return health.getRecovering()
        ? Optional.of("this member was sick a few seconds ago")
        : Optional.empty();
  }

  private CompletableFuture<Optional<String>> readProbeKeyAfter(CompletableFuture<Void> readable) {
    return readable
        .thenApply(_ -> kv.range(PROBE))
        .handle((_, failure) ->
            Optional.ofNullable(failure)
                .map(why -> String.valueOf(Faults.toStatus(why).getDescription())));
  }
}
