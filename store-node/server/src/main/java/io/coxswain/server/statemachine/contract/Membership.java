package io.coxswain.server.statemachine.contract;

import io.coxswain.api.site.MemberSite;
import io.coxswain.api.site.Site;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// Reads and changes the replicated member list. Changes are made one at a time.
public interface Membership {

  /// An entry of the replicated member list.
  ///
  /// @param id an unsigned 64-bit ID
  /// @param name empty until the member has published its attributes
  /// @param site the default instance unless the member has published a site
  record Member(
      long id,
      String name,
      List<String> peerUrls,
      List<String> clientUrls,
      boolean learner,
      Site site) {
    public Member {
      peerUrls = List.copyOf(peerUrls);
      clientUrls = List.copyOf(clientUrls);
    }

    /// A member without a site.
    public Member(
        long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
      this(id, name, peerUrls, clientUrls, learner, Site.getDefaultInstance());
    }

    public boolean hasSite() {
      return !site.getName().isEmpty();
    }

    public boolean isTieBreaker() {
      return site.getRole() == Site.Role.TIE_BREAKER;
    }
  }

  /// The member list, with the log index of its last change.
  record Snapshot(List<Member> members, long membershipIndex) {
    public Snapshot {
      members = List.copyOf(members);
    }

    public Optional<Member> byId(long id) {
      return members.stream().filter(member -> member.id() == id).findFirst();
    }

    /// The sites of the members that have one.
    public List<MemberSite> sites() {
      return members.stream()
          .filter(Member::hasSite)
          .map(member ->
              MemberSite.newBuilder().setMemberId(member.id()).setSite(member.site()).build())
          .toList();
    }
  }

  /// A requested membership change.
  sealed interface Change {
    /// Adds a member. As in etcd, its ID is derived from its peer URLs and the current time.
    record Add(List<String> peerUrls, boolean learner) implements Change {
      public Add {
        peerUrls = List.copyOf(peerUrls);
      }
    }

    record Promote(long id) implements Change {}

    record Remove(long id) implements Change {}

    record UpdatePeerUrls(long id, List<String> peerUrls) implements Change {
      public UpdatePeerUrls {
        peerUrls = List.copyOf(peerUrls);
      }
    }
  }

  /// Returns the member list that this member has applied.
  Snapshot current();

  /// Proposes a change, and returns the new list once this member has applied it. The leader runs
  /// the safety checks (strict reconfiguration, learner lag, quorum). Fails with [io.coxswain.server.base.fault.RequestFailed],
  /// or with [StaleMembershipIndex] if `expectedIndex` is outdated.
  ///
  /// @param expectedIndex if present, the change is made only at this membership index
  CompletableFuture<Result> change(Change change, OptionalLong expectedIndex);

  /// @param subject the member that was added, promoted or updated, or the removed member's last
  ///     state
  record Result(Member subject, Snapshot after) {}
}
