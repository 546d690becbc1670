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
  CompletableFuture<Optional<String>> serializableRead() {
    return probeAfter(CompletableFuture.completedFuture(null));
  }

  /// Checks that a linearizable read succeeds within the request timeout. Concurrent probes share
  /// one read, because reads would otherwise pile up on a partitioned member. If the read outlasts
  /// one probe's timeout, as with a round trip of seconds, the next probe gets its result.
  ///
  /// The check fails immediately while the member is sick or recovering.
  public CompletableFuture<Optional<String>> linearizableRead() {
    Optional<String> sickness = sickness();
    if (sickness.isPresent()) {
      return CompletableFuture.completedFuture(sickness);
    }
    CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
    CompletableFuture<Optional<String>> underWay = pendingRead.compareAndExchange(null, answer);
    if (underWay != null) {
      return underWay;
    }
    var _ =
        probeAfter(reads.linearizable())
            .whenComplete((reason, _) -> {
              pendingRead.compareAndSet(answer, null);
              answer.complete(reason);
            });
    return answer;
  }

  /// Fails the pending linearizable read check if the member has become sick. Call it several times
  /// a second.
  public void tick() {
    Optional<String> sickness = sickness();
    CompletableFuture<Optional<String>> waiting =
        sickness.isPresent() ? pendingRead.getAndSet(null) : null;
    if (waiting != null) {
      waiting.complete(sickness);
    }
  }

  private Optional<String> sickness() {
    Health health = facts.health();
    if (health.getSickness() != Sickness.NONE) {
      return Optional.of("this member is sick (%s)".formatted(health.getSickness()));
    }
    return health.getRecovering()
        ? Optional.of("this member was sick a few seconds ago")
        : Optional.empty();
  }

  private CompletableFuture<Optional<String>> probeAfter(CompletableFuture<Void> readable) {
    return readable
        .thenApply(_ -> kv.range(PROBE))
        .handle((_, failure) ->
            Optional.ofNullable(failure)
                .map(why -> String.valueOf(Faults.toStatus(why).getDescription())));
  }
}
