package io.coxswain.server.frontend.api;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.ReadCost;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Rejects writes that would exceed the storage quota and proposes the NOSPACE alarm, which makes
/// every member reject such writes until it is disarmed. This member's database size is checked
/// only before proposing, because the result of applying an entry must depend only on replicated
/// state.
///
/// While the alarm is active, etcd appends every write to the log and rejects it only when it is
/// applied. On a nearly full disk, those entries would use up the remaining space. This class
/// therefore rejects the write before proposing it, after a linearizable read has confirmed that
/// the alarm is still active.
///
/// The cost of a write is etcd's estimate in bytes (`server/storage/quota.go`), plus the size of
/// any stored value that `ignore_value` writes again.
final class Quota {
  /// The cost of a write that is accepted even when the store is full.
  static final long NO_COST = 0;

  private static final int KEY_VALUE_OVERHEAD = 256;
  private static final int LEASE_COST = 64;
  private static final CompletableFuture<Void> ADMITTED = CompletableFuture.completedFuture(null);

  private final MemberFacts facts;
  private final Reads reads;
  private final Writes writes;
  private final Ledger memory;
  private final CallerLoop loops;

  /// @param memory the memory ledger; writes are also rejected while its key index share is full
  Quota(MemberFacts facts, Reads reads, Writes writes, Ledger memory, CallerLoop loops) {
    this.loops = loops;
    this.memory = memory;
    this.facts = facts;
    this.reads = reads;
    this.writes = writes;
  }

  /// Completes on the caller's loop if a write of this cost may be proposed, and otherwise fails with NOSPACE.
  CompletableFuture<Void> check(long cost) {
    if (isExceededBy(cost)) {
      return raiseAlarmAndReject();
    }
    if (cost == NO_COST || !isAlarmActive()) {
      return ADMITTED;
    }
    CompletableFuture<Void> current = reads.awaitReadIndex();
    Runnable recheck = () -> RequestFailed.rejectIf(isAlarmActive(), WireError.NO_SPACE);
    return current.isDone()
        ? current.thenRun(recheck)
        : current.thenRunAsync(recheck, loops.current());
  }

  /// Whether there is no space for a write of this cost.
  boolean isExceededBy(long cost) {
    return cost != NO_COST && (facts.quorumLacksDiskSpace() || !hasSpaceFor(cost));
  }

  /// Raises the NOSPACE alarm, and then fails with NOSPACE. Nothing is raised if the alarm is
  /// already active. If a quorum lacks disk space, raising the alarm is left to the leader.
  CompletableFuture<Void> raiseAlarmAndReject() {
    if (facts.quorumLacksDiskSpace() || isAlarmActive()) {
      return CompletableFuture.failedFuture(new RequestFailed(WireError.NO_SPACE));
    }
    AlarmRequest alarm =
        AlarmRequest.newBuilder()
            .setAction(AlarmAction.ACTIVATE)
            .setMemberID(facts.memberId())
            .setAlarm(AlarmType.NOSPACE)
            .build();
    // Like etcd, respond after the alarm is applied, and with NOSPACE even if raising it failed.
    return writes
        .proposeInternal(RequestKind.ALARM, alarm)
        .handle((_, _) -> {
          throw new RequestFailed(WireError.NO_SPACE);
        });
  }

  static long costOf(PutRequest put, KvReads kv) {
    long bytes = KEY_VALUE_OVERHEAD + (long) put.getKey().size() + put.getValue().size();
    return put.getIgnoreValue() ? bytes + storedBytes(put.getKey(), kv) : bytes;
  }

  /// Returns the stored size of a key and its value, reading only the in-memory key index.
  private static long storedBytes(ByteString key, KvReads kv) {
    return kv.estimateCost(RangeQuery.ofKey(key), ReadCost.UNLIMITED).bytes();
  }

  static long costOf(TxnRequest txn, KvReads kv) {
    return Math.max(costOf(txn.getSuccessList(), kv), costOf(txn.getFailureList(), kv));
  }

  static long costOfLease() {
    return LEASE_COST;
  }

  private static long costOf(List<RequestOp> branch, KvReads kv) {
    long cost = 0;
    for (RequestOp operation : branch) {
      cost +=
          switch (operation.getRequestCase()) {
            case REQUEST_PUT -> costOf(operation.getRequestPut(), kv);
            case REQUEST_TXN -> costOf(operation.getRequestTxn(), kv);
            case REQUEST_RANGE, REQUEST_DELETE_RANGE, REQUEST_NOT_SET -> 0;
          };
    }
    return cost;
  }

  private boolean hasSpaceFor(long cost) {
    if (memory.isFull(Share.KEY_INDEX)) {
      return false;
    }
    long quota = facts.quotaBytes();
    return quota <= 0 || facts.dbSizeInUseBytes() + cost < quota;
  }

  private boolean isAlarmActive() {
    return facts.alarms().stream().anyMatch(alarm -> alarm.getAlarm() == AlarmType.NOSPACE);
  }
}
