package io.coxswain.server.cluster.consensus;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.server.statemachine.contract.StaleMembershipIndex;
import io.coxswain.server.statemachine.membership.MemberList;
import io.coxswain.server.statemachine.membership.ReconfigCheck;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Checks and proposes membership changes. Only the leader runs the checks. Any other member
/// forwards the request, and responds once it has applied the change itself. Thread-safe, never
/// blocks.
public final class MembershipProposer implements Membership {
  private final long memberId;
  private final Clock clock;
  private final RequestIds ids;
  private final PendingCalls pending;
  private final Mailbox<ConsensusEvent> consensus;
  private final World world;
  private final PromotionCounts promotions;
  private volatile boolean askedToRemoveItself;

  /// The proposer's dependencies.
  ///
  /// @param members the member list that this member has applied
  /// @param view the published Raft state
  /// @param longConnected the members that have been connected continuously for
  ///     [ReconfigCheck#HEALTHY_SECONDS]
  /// @param full the members whose disks are full
  /// @param strict `--strict-reconfig-check`
  /// @param toLeader forwards a change to the leader
  public record World(
      Supplier<MemberList> members,
      Supplier<ConsensusView> view,
      Supplier<Set<Long>> longConnected,
      Supplier<Set<Long>> full,
      boolean strict,
      ToLeader toLeader) {}

  /// Asks the leader to check and propose a change on this member's behalf.
  public interface ToLeader {
    /// @param onRefused called if the leader did not propose the change; not called on success or on
    ///     a timeout
    void forward(
        long leader,
        Change change,
        OptionalLong expectedIndex,
        long requestId,
        Consumer<RuntimeException> onRefused);
  }

  public MembershipProposer(
      long memberId,
      Clock clock,
      RequestIds ids,
      PendingCalls pending,
      Mailbox<ConsensusEvent> consensus,
      World world) {
    this.memberId = memberId;
    this.clock = clock;
    this.ids = ids;
    this.pending = pending;
    this.consensus = consensus;
    this.world = world;
    this.promotions = new PromotionCounts(world.members());
  }

  /// The outcomes of the learner promotions that this member checked.
  public PromotionCounts promotions() {
    return promotions;
  }

  /// Whether a client has asked this member to remove itself. That client may still be waiting for
  /// its response while the member shuts down.
  public boolean wasAskedToRemoveItself() {
    return askedToRemoveItself;
  }

  @Override
  public Snapshot current() {
    return world.members().get().toSnapshot();
  }

  @Override
  public CompletableFuture<Result> change(Change change, OptionalLong expectedIndex) {
    if (change instanceof Change.Remove(long id) && id == memberId) {
      askedToRemoveItself = true;
    }
    Optional<Member> before = findAffectedMember(change, current());
    long requestId = ids.next();
    Optional<CompletableFuture<Snapshot>> waiting =
        pending.changes().register(requestId, 0, clock.nanoTime());
    if (waiting.isEmpty()) {
      return CompletableFuture.failedFuture(new RequestFailed(WireError.TOO_MANY_REQUESTS));
    }
    ConsensusView view = world.view().get();
    if (view.leader() == memberId || view.leader() == 0) {
      propose(
          change,
          expectedIndex,
          new ReconfigCheck.Proposer(memberId, requestId, clock.wallMillis() / 1000),
          verdict ->
              toException(verdict)
                  .ifPresent(failure -> pending.changes().fail(requestId, failure)));
    } else {
      world
          .toLeader()
          .forward(
              view.leader(),
              change,
              expectedIndex,
              requestId,
              failure -> pending.changes().fail(requestId, failure));
    }
    return waiting
        .get()
        .thenApply(after -> new Result(affectedMember(change, before, after), after));
  }

  /// Checks and proposes a change on behalf of `proposer`. This member should be the leader.
  ///
  /// @param onVerdict receives the verdict on the consensus lane, or at once if its mailbox is full
  void propose(
      Change change,
      OptionalLong expectedIndex,
      ReconfigCheck.Proposer proposer,
      Consumer<ReconfigCheck.Verdict> onVerdict) {
    Consumer<ReconfigCheck.Verdict> callback =
        change instanceof Change.Promote(long learner)
            ? onVerdict.andThen(verdict -> promotions.recordVerdict(learner, verdict))
            : onVerdict;
    boolean queued =
        consensus.offer(
            new ConsensusEvent.ProposeChange(
                status ->
                    new ReconfigCheck(
                            status,
                            world.members().get(),
                            world.longConnected().get(),
                            world.full().get(),
                            world.strict())
                        .check(change, expectedIndex, proposer),
                callback));
    if (!queued) {
      callback.accept(new ReconfigCheck.Verdict.Denied(WireError.TOO_MANY_REQUESTS));
    }
  }

  /// Checks and proposes a change that another member has forwarded. See [#propose].
  public void proposeForwarded(
      long member,
      long requestId,
      Change change,
      OptionalLong expectedIndex,
      Consumer<ReconfigCheck.Verdict> onVerdict) {
    propose(
        change,
        expectedIndex,
        new ReconfigCheck.Proposer(member, requestId, clock.wallMillis() / 1000),
        onVerdict);
  }

  private static Optional<RuntimeException> toException(ReconfigCheck.Verdict verdict) {
    return switch (verdict) {
      case ReconfigCheck.Verdict.Denied(WireError error) -> Optional.of(new RequestFailed(error));
      case ReconfigCheck.Verdict.Outdated(long index) ->
          Optional.of(new StaleMembershipIndex(index));
      case ReconfigCheck.Verdict.Allowed _ -> Optional.empty();
    };
  }

  private static Member affectedMember(Change change, Optional<Member> before, Snapshot after) {
    return findAffectedMember(change, after)
        .or(() -> before)
        .orElseThrow(() -> new RequestFailed(WireError.UNHEALTHY));
  }

  private static Optional<Member> findAffectedMember(Change change, Snapshot list) {
    return switch (change) {
      case Change.Add(var peerUrls, boolean _) ->
          list.members().stream().filter(member -> member.peerUrls().equals(peerUrls)).findFirst();
      case Change.Promote(long id) -> list.byId(id);
      case Change.Remove(long id) -> list.byId(id);
      case Change.UpdatePeerUrls(long id, var _) -> list.byId(id);
    };
  }
}
