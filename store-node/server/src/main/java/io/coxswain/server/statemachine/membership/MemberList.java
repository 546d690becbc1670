package io.coxswain.server.statemachine.membership;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coxswain.api.membership.Attributes;
import io.coxswain.api.raftpb.MemberRegister;
import io.coxswain.api.site.MemberSite;
import io.coxswain.api.site.Site;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.ConfState;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The replicated member list. It is immutable, so each change returns a new list. A cluster starts
/// with an empty list, and its first log entries add the initial members.
///
/// The state machine calls [#withChange] for every committed membership change and [#withAttributes] for
/// every `ClusterMemberAttrSetRequest`, and stores [#encode()] in the batch of the same index.
///
/// @param index the log index of the last change that took effect; 0 if none did
/// @param members sorted by unsigned ID
/// @param removedIds the IDs of removed members, which are never reused
public record MemberList(long index, List<Member> members, Set<Long> removedIds) {
  public static final MemberList EMPTY = new MemberList(0, List.of(), Set.of());

  public MemberList {
    members = members.stream().sorted((a, b) -> Long.compareUnsigned(a.id(), b.id())).toList();
    removedIds = Set.copyOf(removedIds);
  }

  /// Returns the list after a committed change. A change that Raft ignores (see [ConfState#withChange])
  /// is also ignored here.
  ///
  /// @param before the Raft configuration before the change
  /// @param index the log index of the change
  public MemberList withChange(ConfState before, ConfChange change, long index) {
    if (!before.allows(change)) {
      return this;
    }
    ConfigChangeContext context = ConfigChangeContext.decode(change.memberId(), change.context());
    return switch (change.kind()) {
      case ADD_VOTER ->
          before.isLearner(change.memberId())
              ? withLearnerPromoted(context, index)
              : withMemberAdded(context, index);
      case ADD_LEARNER -> withMemberAdded(context, index);
      case REMOVE -> withMemberRemoved(change.memberId(), index);
      case UPDATE -> withPeerUrls(context, index);
    };
  }

  /// Returns the list with a member's published attributes. An unknown member is ignored.
  public MemberList withAttributes(long memberId, Attributes attributes) {
    return withMemberUpdated(
        index,
        memberId,
        old ->
            new Member(
                old.id(),
                attributes.getName(),
                old.peerUrls(),
                attributes.getClientUrlsList(),
                old.learner(),
                attributes.getCoxswainSite()));
  }

  /// Returns the list in the form that the client API uses.
  public Membership.Snapshot toSnapshot() {
    return new Membership.Snapshot(members, index);
  }

  /// The voters and learners of this list.
  public ConfState toConfState() {
    Map<Boolean, List<Long>> ids =
        members.stream()
            .collect(
                Collectors.partitioningBy(
                    Member::learner, Collectors.mapping(Member::id, Collectors.toList())));
    return new ConfState(
        index, ids.getOrDefault(false, List.of()), ids.getOrDefault(true, List.of()));
  }

  public boolean contains(long memberId) {
    return members.stream().anyMatch(member -> member.id() == memberId);
  }

  /// Whether a member with this ID was removed from the cluster.
  public boolean isRemoved(long memberId) {
    return removedIds.contains(memberId);
  }

  /// Encodes the list as a `MemberRegister` for the state store.
  public byte[] encode() {
    MemberRegister.Builder register = MemberRegister.newBuilder().setMembershipIndex(index);
    members.forEach(member -> register.addMembers(toMessage(member)));
    new TreeSet<>(removedIds).forEach(register::addRemovedIds);
    return register.addAllSites(toSnapshot().sites()).build().toByteArray();
  }

  /// @throws IllegalArgumentException if the bytes are not a stored list
  public static MemberList decode(byte[] bytes) {
    try {
      MemberRegister register = MemberRegister.parseFrom(bytes);
      Map<Long, Site> sites =
          register.getSitesList().stream()
              .collect(
                  Collectors.toMap(
                      MemberSite::getMemberId, MemberSite::getSite, (first, _) -> first));
      return new MemberList(
          register.getMembershipIndex(),
          register.getMembersList().stream()
              .map(member ->
                  ofMessage(member, sites.getOrDefault(member.getID(), Site.getDefaultInstance())))
              .toList(),
          Set.copyOf(register.getRemovedIdsList()));
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("the stored member list is corrupt", malformed);
    }
  }

  /// Converts a member to etcd's API message.
  public static io.coxswain.api.etcd.Member toMessage(Member member) {
    return io.coxswain.api.etcd.Member.newBuilder()
        .setID(member.id())
        .setName(member.name())
        .addAllPeerURLs(member.peerUrls())
        .addAllClientURLs(member.clientUrls())
        .setIsLearner(member.learner())
        .build();
  }

  /// Converts etcd's API message to a member without a site.
  public static Member ofMessage(io.coxswain.api.etcd.Member message) {
    return ofMessage(message, Site.getDefaultInstance());
  }

  private static Member ofMessage(io.coxswain.api.etcd.Member message, Site site) {
    return new Member(
        message.getID(),
        message.getName(),
        message.getPeerURLsList(),
        message.getClientURLsList(),
        message.getIsLearner(),
        site);
  }

  private MemberList withMemberAdded(ConfigChangeContext context, long changeIndex) {
    List<Member> next = new ArrayList<>(members);
    next.removeIf(member -> member.id() == context.memberId());
    next.add(
        new Member(
            context.memberId(), context.name(), context.peerUrls(), List.of(), context.learner()));
    return new MemberList(changeIndex, next, removedIds);
  }

  private MemberList withLearnerPromoted(ConfigChangeContext context, long changeIndex) {
    return withMemberUpdated(
        changeIndex,
        context.memberId(),
        old ->
            new Member(old.id(), old.name(), old.peerUrls(), old.clientUrls(), false, old.site()));
  }

  private MemberList withPeerUrls(ConfigChangeContext context, long changeIndex) {
    return withMemberUpdated(
        changeIndex,
        context.memberId(),
        old ->
            new Member(
                old.id(),
                old.name(),
                context.peerUrls(),
                old.clientUrls(),
                old.learner(),
                old.site()));
  }

  private MemberList withMemberRemoved(long memberId, long changeIndex) {
    Set<Long> removed = new TreeSet<>(removedIds);
    removed.add(memberId);
    return new MemberList(
        changeIndex, members.stream().filter(member -> member.id() != memberId).toList(), removed);
  }

  private MemberList withMemberUpdated(
      long changeIndex, long memberId, java.util.function.UnaryOperator<Member> change) {
    return new MemberList(
        changeIndex,
        members.stream()
            .map(member -> member.id() == memberId ? change.apply(member) : member)
            .toList(),
        removedIds);
  }

  /// Returns the number of members in the same site as member `id`, including that member; 0 if
  /// `id` is unknown.
  public long countMembersInSameSite(long id) {
    return members().stream()
        .filter(member -> member.id() == id)
        .flatMap(self ->
            members().stream()
                .filter(member -> member.site().getName().equals(self.site().getName())))
        .count();
  }
}
