package io.coxswain.server.bootstrap;

import io.coxswain.api.peer.RecallReply;
import io.coxswain.api.peer.RecallRequest;
import io.coxswain.api.peer.Recollection;
import io.coxswain.server.apply.AppliedMetadata;
import io.coxswain.server.config.Version;
import io.coxswain.server.fault.StoreFault;
import io.coxswain.server.membership.MemberList;
import io.coxswain.server.peer.PeerIdentity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Answers members that bootstrap: which cluster this one is of, and whether it remembers them. From the moment the port is open, before this
/// member takes part: others may wait for that with empty data directories. Thread-safe.
public final class BootstrapAnswers {
  private final PeerIdentity self;
  private final Origin origin;
  private final DirectoryIds births;
  private final Consumer<StoreFault> onLost;
  private volatile @Nullable Present present;

  /// How this member came to be.
  ///
  /// @param genesisMember votes from the start
  public record Origin(boolean genesisMember, SingleMemberGuard founder) {
    public static final Origin NOBODY = new Origin(false, SingleMemberGuard.NONE);

    public static Origin of(Bootstrap.Plan plan) {
      return new Origin(plan.genesisMember(), plan.founder());
    }
  }

  /// What a member that takes part knows.
  private record Present(
      LongSupplier term, Supplier<AppliedMetadata> standing, IntSupplier dataFormat) {}

  /// @param onLost told, perhaps several times, that it follows from a call that this member has lost its data
  public BootstrapAnswers(
      PeerIdentity self, Origin origin, DirectoryIds births, Consumer<StoreFault> onLost) {
    this.self = self;
    this.origin = origin;
    this.births = births;
    this.onLost = onLost;
  }

  /// From here on this member takes part.
  public void open(LongSupplier term, Supplier<AppliedMetadata> standing, IntSupplier dataFormat) {
    present = new Present(term, standing, dataFormat);
  }

  /// Answers whether `request.getMemberId()` is remembered; if it asks to register its data directory, that is done first.
  public CompletableFuture<RecallReply> recall(RecallRequest request) {
    return request.getBirth()
        ? births.note(request.getMemberId(), request.getBirthMark()).thenApply(_ -> reply(request))
        : CompletableFuture.completedFuture(reply(request));
  }

  private RecallReply reply(RecallRequest request) {
    MemberList members = members();
    RecallReply.Builder reply =
        RecallReply.newBuilder()
            .setClusterId(self.clusterId())
            .setMemberId(self.memberId())
            .setBootId(self.bootId())
            .setVersion(Version.ours())
            .setVoter(origin.genesisMember())
            .setMembershipIndex(members.index())
            .setRecollection(recollection(request, members));
    Present now = present;
    if (now != null) {
      reply.setTerm(now.term.getAsLong());
      reply.setDataFormat(now.dataFormat.getAsInt());
      reply.setVoter(now.standing.get().conf().isVoter(self.memberId()));
    }
    members.members().forEach(member -> reply.addMembers(MemberList.toMessage(member)));
    return reply.build();
  }

  private Recollection recollection(RecallRequest request, MemberList members) {
    long id = request.getMemberId();
    boolean published =
        members.members().stream()
            .anyMatch(member -> member.id() == id && !member.name().isEmpty());
    return Recollection.newBuilder()
        .setBorn(births.holdsAnother(id, request.getBirthMark()))
        .setPublished(published)
        .setRemoved(members.isRemoved(id))
        .build();
  }

  /// Whether this id was a member and was removed.
  public boolean isRemoved(long memberId) {
    return members().isRemoved(memberId);
  }

  /// Whether only this member can have admitted the one with this id, and knows nothing of it.
  public boolean hasForgotten(long memberId) {
    if (!origin.founder().alone() || memberId == self.memberId()) {
      return false;
    }
    Optional<StoreFault> lost = origin.founder().calledBy(memberId, applied());
    lost.ifPresent(onLost);
    return lost.isPresent();
  }

  private MemberList members() {
    return applied().orElse(MemberList.EMPTY);
  }

  private Optional<MemberList> applied() {
    return Optional.ofNullable(present).map(now -> now.standing.get().members());
  }
}
