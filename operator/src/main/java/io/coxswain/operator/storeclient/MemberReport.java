package io.coxswain.operator.storeclient;

import io.coxswain.api.site.Placement;
import io.coxswain.api.site.Site;
import io.coxswain.crd.v1alpha1.StandbyStatus;
import io.coxswain.tempo.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// What one member says of itself and its peers at one moment.
///
/// @param clusterId the cluster it belongs to
/// @param memberId itself
/// @param name its name in the store: its pod
/// @param version Coxswain's version it runs
/// @param featureLevel what it supports, and what is in force at it
/// @param raft its view of consensus
/// @param links what it measured of its links, one per other member
/// @param syncP99Nanos of its log's disk syncs
/// @param pauseP99Nanos of its own standstills
/// @param tuning its leader's assessment; empty: its version makes none
/// @param timing the timing in force at it
/// @param membership the member list it has applied
/// @param space how much it holds; empty: its version does not say
/// @param auth by which one hears of changed users and roles; empty: its version does not say
/// @param hasTenants whether the cluster has any limits
/// @param plaintextClients addresses of those that came without TLS of late, although it takes TLS as well
/// @param warmingUp its uptime, if its JIT warm-up is running
/// @param role of its cluster
public record MemberReport(
    MemberId clusterId,
    MemberId memberId,
    String name,
    String version,
    FeatureLevel featureLevel,
    Raft raft,
    List<Link> links,
    long syncP99Nanos,
    long pauseP99Nanos,
    Optional<Tuning> tuning,
    TimingInForce timing,
    Membership membership,
    Optional<Space> space,
    Optional<AuthState.Summary> auth,
    boolean hasTenants,
    List<String> plaintextClients,
    Optional<Duration> warmingUp,
    StandbyStatus.Role role,
    ForSites forSites,
    MemberHealth health) {
  public MemberReport {
    links = List.copyOf(links);
    plaintextClients = List.copyOf(plaintextClients);
  }

  /// The part that only a cluster in several sites uses.
  ///
  /// @param bootId changes at every start of the member
  /// @param record as far as the member has applied its Raft log
  /// @param placement the leader's measurements
  public record ForSites(long bootId, SiteRecord record, Placement placement) {}

  /// Both levels are at least 1.
  ///
  /// @param inForce as far as the member has applied its Raft log
  public record FeatureLevel(int supported, int inForce) {}

  /// A member's view of consensus. `progress` is the leader's only, one per other member.
  ///
  /// @param leaderId 0: it knows none
  /// @param lastIndex the last entry of its log
  /// @param lastTerm the term of that entry; 0: its version does not say
  public record Raft(
      boolean leading,
      long term,
      MemberId leaderId,
      long lastIndex,
      long lastTerm,
      boolean learner,
      List<Progress> progress) {
    public Raft {
      progress = List.copyOf(progress);
    }
  }

  /// How far a member is, as the leader knows it.
  ///
  /// @param matchIndex highest entry known to be on its disk
  /// @param recentlyActive heard of within one election timeout
  public record Progress(
      MemberId memberId, long matchIndex, boolean recentlyActive, boolean learner) {}

  /// A link to one other member.
  ///
  /// @param samples round trips that the rest rests on; at 0 it means nothing
  public record Link(
      MemberId memberId, boolean connected, long samples, long p50Nanos, long p99Nanos) {}

  /// The timing in force.
  ///
  /// @param acknowledged leader only: which member has acknowledged which epoch
  /// @param contactGapP999Nanos how long it was out of touch with a quorum when it led
  public record TimingInForce(
      long epoch,
      long heartbeatNanos,
      long electionNanos,
      long jitterNanos,
      List<Acknowledgement> acknowledged,
      long contactGapP999Nanos) {
    public TimingInForce {
      acknowledged = List.copyOf(acknowledged);
    }

    /// In whole milliseconds.
    public Timing millis() {
      return Timing.ofNanos(heartbeatNanos, electionNanos, jitterNanos);
    }
  }

  /// A member has acknowledged an epoch.
  public record Acknowledgement(MemberId memberId, long epoch) {}

  /// The member list.
  ///
  /// @param index log index of the change that made it; a change names it as what it rests on
  /// @param changing a change is in the log and not applied yet
  public record Membership(long index, List<Listed> members, boolean changing) {
    public Membership {
      members = List.copyOf(members);
    }
  }

  /// One member of the list.
  ///
  /// @param name empty until it has started once
  /// @param site its name is empty if the member has not published one
  public record Listed(
      MemberId memberId, String name, List<String> peerUrls, boolean learner, Site site) {
    public Listed {
      peerUrls = List.copyOf(peerUrls);
    }

    /// Its name, or its ID until it has started.
    public String label() {
      return started() ? name : memberId.toString();
    }

    public boolean isIn(String siteName) {
      return site.getName().equals(siteName);
    }

    /// Whether it votes and serves clients.
    public boolean canLead() {
      return !learner && site.getRole() != Site.Role.TIE_BREAKER;
    }

    /// Whether it has started once: its publication is committed.
    public boolean started() {
      return !name.isEmpty();
    }
  }

  /// How much a member holds.
  ///
  /// @param usedBytes size of the data, the same at all members; what the quota is compared with
  /// @param growthBytesPerHour going by the last hour; empty: too early to say
  /// @param diskIsLow its disk is nearly full: it takes no writes
  /// @param keys what the keys take of the memory there is for them
  /// @param fullMembers in whose names the NOSPACE alarm stands, which stops the writes of all
  /// @param corruptMembers the same for the CORRUPT alarm; the ID 0 means that no majority has equal data
  public record Space(
      SpaceSettings settings,
      long usedBytes,
      Optional<Long> growthBytesPerHour,
      boolean diskIsLow,
      Part keys,
      List<MemberId> fullMembers,
      List<MemberId> corruptMembers) {
    public Space {
      fullMembers = List.copyOf(fullMembers);
      corruptMembers = List.copyOf(corruptMembers);
    }
  }

  /// So much of a whole.
  ///
  /// @param bytesMax 0: unknown
  public record Part(long bytes, long bytesMax) {
    /// 100 and more: it is used up.
    public long percent() {
      return bytesMax == 0 ? 0 : (long) (100.0 * bytes / bytesMax);
    }
  }
}
