package io.coxswain.server.statemachine.membership;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterables;
import io.coxswain.raft.Bytes;
import io.coxswain.raft.ConfChange;
import io.coxswain.raft.ConfState;
import io.coxswain.server.statemachine.contract.Membership.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Tracks the membership of an etcd cluster while its Raft log is replayed.
///
/// Coxswain validates a change before proposing it. etcd validates it when applying the entry, so
/// etcd's log also contains rejected changes. Source: etcd
/// `server/etcdserver/api/membership/cluster.go`.
public final class EtcdMembership {
  private final int learnersMax;
  private MemberList list;

  /// @param learnersMax etcd's `--max-learners`
  public EtcdMembership(MemberList list, int learnersMax) {
    this.list = list;
    this.learnersMax = learnersMax;
  }

  /// Decodes etcd's JSON for a member. The JSON may contain only the name and client URLs.
  ///
  /// @throws IllegalArgumentException if the bytes are not JSON
  public static Member decode(long id, Bytes json) {
    JsonNode root = ConfigChangeContext.parse(json);
    return new Member(
        id,
        root.path("name").asText(""),
        ConfigChangeContext.readStrings(root, "peerURLs"),
        ConfigChangeContext.readStrings(root, "clientURLs"),
        root.path("isLearner").asBoolean(false));
  }

  /// Corrects the member list from etcd's database to match the Raft configuration. In etcd 3.5,
  /// the stored list can contain removed members, and can show promoted members as learners. Up to
  /// early releases of 3.6, the list also shows a learner as a voter once the learner's peer URLs
  /// have changed.
  ///
  /// @param snapshot the membership at the WAL's last snapshot record
  /// @param changes the applied changes after that record, of which etcd may have rejected some
  /// @throws IllegalArgumentException if the list lacks a member
  public static MemberList correctMemberList(
      MemberList stored, ConfState snapshot, List<ConfChange> changes) {
    for (long id : Iterables.concat(snapshot.voters(), snapshot.learners())) {
      if (!stored.contains(id) && !hasChange(changes, id, ConfChange.Kind.REMOVE)) {
        throw new IllegalArgumentException(
            "its database does not list the member %x".formatted(id));
      }
    }
    List<Member> members = new ArrayList<>();
    for (Member member : stored.members()) {
      long id = member.id();
      boolean voter = snapshot.isVoter(id) || hasChange(changes, id, ConfChange.Kind.ADD_VOTER);
      if (voter || snapshot.isLearner(id) || hasChange(changes, id, ConfChange.Kind.ADD_LEARNER)) {
        members.add(new Member(id, member.name(), member.peerUrls(), member.clientUrls(), !voter));
      }
    }
    return new MemberList(stored.index(), members, stored.removedIds());
  }

  private static boolean hasChange(List<ConfChange> changes, long id, ConfChange.Kind kind) {
    return changes.stream().anyMatch(change -> change.memberId() == id && change.kind() == kind);
  }

  /// Applies the next change in the log, and returns whether etcd accepts it.
  public boolean apply(ConfChange change, long index) {
    if (!isValid(change)) {
      return false;
    }
    list = list.withChange(list.toConfState(), change, index);
    return true;
  }

  private boolean isValid(ConfChange change) {
    long id = change.memberId();
    if (list.isRemoved(id)) {
      return false;
    }
    ConfigChangeContext context = ConfigChangeContext.decode(id, change.context());
    List<Long> learners = list.toConfState().learners();
    return switch (change.kind()) {
      case ADD_VOTER -> context.promote() ? learners.contains(id) : isNewMember(context);
      case ADD_LEARNER -> isNewMember(context) && learners.size() < learnersMax;
      case REMOVE -> list.contains(id);
      case UPDATE -> list.contains(id) && hasUniqueUrls(context);
    };
  }

  private boolean isNewMember(ConfigChangeContext context) {
    return !list.contains(context.memberId()) && hasUniqueUrls(context);
  }

  private boolean hasUniqueUrls(ConfigChangeContext context) {
    return list.members().stream()
        .filter(member -> member.id() != context.memberId())
        .allMatch(member -> Collections.disjoint(member.peerUrls(), context.peerUrls()));
  }
}
