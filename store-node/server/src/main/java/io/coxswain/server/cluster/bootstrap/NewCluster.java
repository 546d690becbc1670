package io.coxswain.server.cluster.bootstrap;

import io.coxswain.raft.ConfChange;
import io.coxswain.raft.Entry;
import io.coxswain.raft.HardState;
import io.coxswain.raft.Payload;
import io.coxswain.server.base.config.InitialCluster;
import io.coxswain.server.statemachine.membership.ConfigChangeContext;
import io.coxswain.server.statemachine.membership.MemberIds;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// The initial Raft log of a new cluster: one committed membership change for each member, in ID
/// order and in term 1. As in etcd, every member writes the same entries without coordination.
///
/// @param clusterId derived from the IDs of all members
/// @param members sorted by unsigned ID
public record NewCluster(long clusterId, List<FirstMember> members) {

  /// An initial member.
  record FirstMember(long id, String name, List<URI> peerUrls) {}

  public static NewCluster of(InitialCluster cluster, String token) {
    TreeMap<Long, FirstMember> byId = new TreeMap<>(Long::compareUnsigned);
    cluster
        .peerUrlsByName()
        .forEach((name, urls) -> {
          long id = MemberIds.ofInitialMember(urls, token);
          byId.put(id, new FirstMember(id, name, urls));
        });
    return new NewCluster(MemberIds.ofCluster(byId.keySet()), List.copyOf(byId.values()));
  }

  /// Id of the member with this name.
  ///
  /// @throws IllegalArgumentException if there is none
  public long idOf(String name) {
    return members.stream()
        .filter(member -> member.name().equals(name))
        .mapToLong(FirstMember::id)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no initial member is named " + name));
  }

  boolean hasMember(long memberId) {
    return members.stream().anyMatch(member -> member.id() == memberId);
  }

  /// The first entries of every member's log.
  List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    for (FirstMember member : members) {
      ConfigChangeContext context =
          ConfigChangeContext.ofInitialMember(
              member.id(), member.peerUrls().stream().map(URI::toString).toList());
      ConfChange change = new ConfChange(ConfChange.Kind.ADD_VOTER, member.id(), context.encode());
      entries.add(new Entry(1, entries.size() + 1, new Payload.Membership(change)));
    }
    return entries;
  }

  /// The initial hard state, in which all of [#entries()] are committed.
  HardState hardState() {
    return new HardState(1, 0, members.size());
  }
}
