package io.coxswain.server.cluster.consensus;

import com.google.protobuf.MessageLite;
import io.coxswain.api.admin.SetTimingResponse;
import io.coxswain.api.error.WireError;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.Payload;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.statemachine.apply.RequestEncoder;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.coxswain.server.statemachine.contract.WriteClaim;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// Submits clients' writes and linearizable reads to the consensus lane. It encodes a write on the
/// caller's thread and registers the pending call. It rejects requests at once when the member is
/// overloaded. Thread-safe, never blocks.
public final class RequestProposer implements Proposals, Reads {
  /// etcd's bound on entries that are committed and not applied (`maxGapBetweenApplyAndCommitIndex`).
  private static final long UNAPPLIED_MAX = 5000;

  private final long memberId;
  private final int requestBytesMax;
  private final Clock clock;
  private final RequestIds ids;
  private final PendingCalls pending;
  private final Mailbox<ConsensusEvent> consensus;
  private final Supplier<Backlog> backlog;
  private final Supplier<FeatureLevel> level;
  private volatile boolean closed;

  /// The commit index and the applied index, whose difference is the apply backlog.
  public record Backlog(long committed, long applied) {}

  public RequestProposer(
      long memberId,
      int requestBytesMax,
      Clock clock,
      RequestIds ids,
      PendingCalls pending,
      Mailbox<ConsensusEvent> consensus,
      Supplier<Backlog> backlog,
      Supplier<FeatureLevel> level) {
    this.memberId = memberId;
    this.requestBytesMax = requestBytesMax;
    this.clock = clock;
    this.ids = ids;
    this.pending = pending;
    this.consensus = consensus;
    this.backlog = backlog;
    this.level = level;
  }

  @Override
  public CompletableFuture<Applied> propose(Caller caller, RequestKind kind, MessageLite request) {
    return propose(caller, kind, request, new WriteClaim());
  }

  @Override
  public CompletableFuture<Applied> propose(
      Caller caller, RequestKind kind, MessageLite request, WriteClaim claim) {
    if (closed) {
      return failedFuture(WireError.STOPPED);
    }
    Backlog current = backlog.get();
    if (current.committed - current.applied > UNAPPLIED_MAX) {
      return failedFuture(WireError.TOO_MANY_REQUESTS);
    }
    long id = ids.next();
    Bytes bytes;
    try {
      bytes = RequestEncoder.encode(level.get(), id, memberId, caller, kind, request);
    } catch (RequestFailed refused) {
      return CompletableFuture.failedFuture(refused);
    }
    // These requests are exempt from the size limit:
    // - Member attributes, because a member cannot serve until it has published them.
    // - Import and standby requests, which wrap requests of the maximum size. gRPC bounds them.
    // - The coordination record, which has its own limit.
    if (bytes.size() > requestBytesMax
        && kind != RequestKind.CLUSTER_MEMBER_ATTR_SET
        && kind != RequestKind.IMPORT
        && kind != RequestKind.STANDBY
        && kind != RequestKind.COORDINATION) {
      return failedFuture(WireError.REQUEST_TOO_LARGE);
    }
    return submit(id, new Payload.Command(bytes), claim);
  }

  /// Encodes one of the leader's own requests, for which no caller waits.
  ///
  /// @throws RequestFailed `NOT_CAPABLE` if the kind needs a higher feature level
  public Payload encodeLeaderCommand(RequestKind kind, MessageLite request) {
    return new Payload.Command(
        RequestEncoder.encode(level.get(), ids.next(), 0, Caller.MEMBER, kind, request));
  }

  /// Proposes a payload that the caller has encoded with an ID from [RequestIds].
  CompletableFuture<Applied> submit(long id, Payload payload) {
    return submit(id, payload, new WriteClaim());
  }

  private CompletableFuture<Applied> submit(long id, Payload payload, WriteClaim claim) {
    Optional<CompletableFuture<Applied>> waiting =
        pending.requests().register(id, payload.sizeBytes(), clock.nanoTime());
    if (waiting.isEmpty()) {
      return failedFuture(WireError.TOO_MANY_REQUESTS);
    }
    if (!consensus.offer(new ConsensusEvent.Propose(id, payload, claim))) {
      pending.requests().fail(id, closed ? WireError.STOPPED : WireError.TOO_MANY_REQUESTS);
    }
    return waiting.get();
  }

  /// Proposes a heartbeat interval and election timeout for the cluster. Completes with the values
  /// in effect once this member has applied the entry.
  public CompletableFuture<SetTimingResponse> proposeTiming(Timing next) {
    if (closed) {
      return failedFuture(WireError.STOPPED);
    }
    long id = ids.next();
    return submit(id, new Payload.Retiming(next, RequestEncoder.encodeOrigin(id, memberId)))
        .thenApply(applied -> (SetTimingResponse) applied.response());
  }

  /// Proposes a feature level. The caller has checked that every member supports it.
  public CompletableFuture<Applied> raiseFeatureLevel(FeatureLevel supported, long incarnation) {
    long id = ids.next();
    FeatureLevelChange change =
        FeatureLevelChange.newBuilder()
            .setLevel(supported.number())
            .setIncarnation(incarnation)
            .build();
    return submit(
        id,
        new Payload.Command(
            RequestEncoder.encode(
                supported, id, memberId, Caller.MEMBER, RequestKind.FEATURE_LEVEL, change)));
  }

  @Override
  public CompletableFuture<Void> awaitReadIndex() {
    return request(reader -> new ConsensusEvent.Read(reader, clock.nanoTime()));
  }

  /// Like [#awaitReadIndex], but does not wait until this member has applied the read index.
  CompletableFuture<Void> awaitQuorum() {
    return request(reader -> new ConsensusEvent.Read(reader, clock.nanoTime(), false));
  }

  /// See [ConsensusEvent.CommitAsLeader].
  CompletableFuture<Void> commitAsLeader(long term, List<Payload> payloads) {
    return request(
        done -> new ConsensusEvent.CommitAsLeader(term, payloads, done, clock.nanoTime()));
  }

  private CompletableFuture<Void> request(Function<CompletableFuture<Void>, ConsensusEvent> event) {
    if (closed) {
      return failedFuture(WireError.STOPPED);
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    return consensus.offer(event.apply(done)) ? done : failedFuture(WireError.TOO_MANY_REQUESTS);
  }

  /// Rejects all further requests.
  public void close() {
    closed = true;
  }

  /// The number of writes and membership changes since the start.
  public long submittedWrites() {
    return pending.requests().registeredCount() + pending.changes().registeredCount();
  }

  /// How many of those have succeeded or failed.
  public long endedWrites() {
    return submittedWrites() - pending.requests().size() - pending.changes().size();
  }

  /// Fails the writes and reads in flight after this member was removed, so that their clients
  /// switch to another member. As after a timeout, a failed write may still have been committed.
  public void failInFlight() {
    var _ = consensus.offer(new ConsensusEvent.Removed());
  }

  private static <T> CompletableFuture<T> failedFuture(WireError error) {
    return CompletableFuture.failedFuture(new RequestFailed(error));
  }
}
