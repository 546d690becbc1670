package io.coxswain.server.cluster.bootstrap;

import io.coxswain.api.peer.RecallReply;
import io.coxswain.api.peer.RecallRequest;
import io.coxswain.raft.quorum.Quorum;
import io.coxswain.server.base.config.ConfigRefused;
import io.coxswain.server.base.config.NodeConfig;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.Randomness;
import io.coxswain.server.statemachine.contract.Membership.Member;
import io.coxswain.server.statemachine.membership.MemberList;
import io.coxswain.server.storage.wal.LogIdentity;
import io.coxswain.server.storage.wal.RecoveredLog;
import io.coxswain.server.storage.wal.WriteAheadLog;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides how a member starts: from its data, as an initial member of a new cluster, or by joining
/// an existing cluster.
///
/// An empty data directory may belong to a member that lost its disk. That member could vote twice,
/// or count toward the quorum for entries that it has lost. So a member with an empty directory
/// completes these steps in order:
///
/// 1. A quorum of other voters confirms that it has no record of this member ID
/// ([Plan#memberRecordRequest()]).
/// 2. The member generates a data directory ID and persists it ([DirectoryId]).
/// 3. A quorum persists that ID, and confirms that it knows no other directory of this member
/// ([Plan#registrationRequest()], [DirectoryIds]).
/// 4. The member creates its WAL and deletes its copy of the ID. Only then does it vote and
/// acknowledge entries.
///
/// Here, a quorum is q of the n - 1 other voters, where q is a majority of all n. In a three-member
/// cluster, that is both other voters. The quorum that registered a member's first directory and
/// the quorum that is asked about a second one have at least 2q - (n - 1) voters in common, which
/// is two for any odd n. So even if one of those two has lost its disk too, the other still rejects
/// the member. With one response fewer, two members that lost their disks could admit each other.
/// The check does not depend on how the member voted before, so the candidate that it voted for
/// need not be running.
public final class Bootstrap {
  private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);

  private final WalBootstrap wal;
  private final DirectoryId directoryId;
  private final RevertMarker reverted;
  private final NodeConfig config;
  private final UrlComparison urls;

  public Bootstrap(Disk disk, NodeConfig config, Randomness randomness, UrlComparison urls) {
    this.wal = new WalBootstrap(disk);
    this.directoryId = new DirectoryId(disk, randomness);
    this.reverted = new RevertMarker(disk);
    this.config = config;
    // If this member has a site, compare host names without resolving them. The members of a site
    // may share the address and port of a gateway that routes by host name.
    this.urls = config.site().getName().isEmpty() ? urls : new UrlComparison(Optional::of);
  }

  /// This member's identity, and the steps that remain before it may take part in Raft.
  ///
  /// @param others the peer URLs of the members to check with before starting; may be empty
  /// @param repliesNeeded how many of them must confirm that this member has never run, and then
  ///     register its data directory; 0 after a restore
  /// @param initialMember whether this member is bootstrapping as an initial member
  /// @param known the members that a joining member connects to until its own log lists them;
  ///     otherwise empty
  /// @param singleMemberGuard detects that the initial member of a single-member cluster has lost its disk
  public record Plan(
      LogIdentity identity,
      List<List<URI>> others,
      int repliesNeeded,
      boolean initialMember,
      MemberList known,
      SingleMemberGuard singleMemberGuard,
      DirectoryId directoryId,
      LogSource source) {

    /// Whether this member is bootstrapping a single-member cluster, and so has no peer to ask.
    public boolean bootstrapsAlone() {
      return initialMember && others.isEmpty();
    }

    /// Returns a revised plan if the replies show that a member in `others` was removed or changed
    /// its URLs. The current plan might then never get enough responses. The revised plan asks the
    /// voters in the newest member list, as a joining member would.
    public Optional<Plan> reviseFromReplies(List<RecallReply> replies) {
      // Ignore a list that is not newer than the initial entries. A peer that has applied only some
      // of those entries has an incomplete list.
      long knownIndex = Math.max(known.index(), others.size() + 1);
      return RemotePeers.newestCluster(replies)
          .map(ClusterFinder.Cluster::members)
          .filter(list ->
              list.index() > knownIndex && !others.stream().allMatch(matchesAnyMemberOf(list)))
          .flatMap(list ->
              list.toSnapshot()
                  .byId(identity.memberId())
                  .map(self -> withVoters(CurrentVoters.of(list, self), list)))
          .filter(revised -> revised.repliesNeeded > 0);
    }

    private static Predicate<List<URI>> matchesAnyMemberOf(MemberList list) {
      return address ->
          list.members().stream()
              .anyMatch(member -> UrlComparison.areLiterallyEqual(address, peerUrlsOf(member)));
    }

    private Plan withVoters(CurrentVoters voters, MemberList list) {
      return new Plan(
          identity,
          voters.others(),
          voters.needed(),
          initialMember,
          list,
          singleMemberGuard,
          directoryId,
          source);
    }

    /// Builds the request that asks whether a peer has a record of this member.
    public RecallRequest memberRecordRequest() throws IOException {
      return requestBuilder(directoryId.read()).build();
    }

    /// Builds the request that registers this member's data directory. The directory ID is durable
    /// when this returns.
    public RecallRequest registrationRequest() throws IOException {
      return requestBuilder(directoryId.getOrCreate()).setBirth(true).build();
    }

    private RecallRequest.Builder requestBuilder(long id) {
      return RecallRequest.newBuilder()
          .setClusterId(identity.clusterId())
          .setMemberId(identity.memberId())
          .setBirthMark(id);
    }

    /// Creates or opens the WAL. Call it after [#memberRecordRequest()] and [#registrationRequest()] have
    /// been confirmed. The member may then take part in Raft.
    public WriteAheadLog.Opened openWal() throws IOException {
      WriteAheadLog.Opened opened = source.open();
      directoryId.delete();
      return opened;
    }
  }

  /// The other voters of a running cluster, and how many of them must respond.
  private record CurrentVoters(List<List<URI>> others, int needed) {
    static CurrentVoters of(MemberList list, Member self) {
      List<List<URI>> others =
          list.members().stream()
              .filter(member -> !member.learner() && member.id() != self.id())
              .map(Bootstrap::peerUrlsOf)
              .toList();
      int voting = others.size() + (self.learner() ? 0 : 1);
      return new CurrentVoters(others, Math.min(Quorum.sizeFor(voting), others.size()));
    }
  }

  /// Creates or opens the WAL.
  interface LogSource {
    WriteAheadLog.Opened open() throws IOException;
  }

  /// @param clusterFinder queries the running cluster, if this member is joining one
  public Plan plan(ClusterFinder clusterFinder) throws IOException, InterruptedException {
    if (wal.exists()) {
      reverted.requireAbsent();
      WriteAheadLog.Opened opened = wal.reopen(config);
      MemberList known = MemberList.EMPTY;
      if (opened.recovered().lastIndex() == 0) {
        config.bootstrap().cluster().requireValid();
        known = clusterFinder.find(otherMembersPeerUrls()).members();
      } else if (!config.bootstrap().cluster().mistake().isEmpty()) {
        LOG.atWarn()
            .addKeyValue("reason", config.bootstrap().cluster().mistake())
            .log("ignoring --initial-cluster because the data directory is already initialized");
      }
      return new Plan(
          opened.recovered().identity(),
          isNewlyRestored(opened.recovered()) ? otherMembersPeerUrls() : List.of(),
          0,
          false,
          known,
          SingleMemberGuard.of(opened.recovered()),
          directoryId,
          () -> opened);
    }
    NodeConfig.Bootstrap bootstrap = config.bootstrap();
    List<URI> ownUrls = bootstrap.cluster().requireMember(config.name());
    return switch (bootstrap.state()) {
      case NEW -> {
        requireAdvertisedUrlsMatch(ownUrls);
        yield planNewCluster(NewCluster.of(bootstrap.cluster(), bootstrap.token()));
      }
      case EXISTING -> planJoin(ownUrls, clusterFinder);
    };
  }

  /// Whether the member was restored and has seen no election since. A restore creates a log that
  /// starts at a snapshot in term 1, and the first election raises the term.
  static boolean isNewlyRestored(RecoveredLog log) {
    return log.snapshot().index() > 0 && log.hardState().term() == 1;
  }

  /// Rejects a member that was started with another member's name.
  private void requireAdvertisedUrlsMatch(List<URI> listed) {
    List<URI> advertised = config.urls().advertisePeer();
    if (!urls.areEquivalent(listed, advertised)) {
      throw new ConfigRefused(
          "--initial-cluster has %s=%s but --initial-advertise-peer-urls=%s; make them the same."
              .formatted(config.name(), listed, advertised));
    }
  }

  private Plan planNewCluster(NewCluster newCluster) {
    long memberId = newCluster.idOf(config.name());
    List<List<URI>> others =
        newCluster.members().stream()
            .filter(member -> member.id() != memberId)
            .map(NewCluster.FirstMember::peerUrls)
            .toList();
    return new Plan(
        new LogIdentity(memberId, newCluster.clusterId()),
        others,
        Math.min(Quorum.sizeFor(others.size() + 1), others.size()),
        true,
        MemberList.EMPTY,
        others.isEmpty() ? SingleMemberGuard.BOOTSTRAPPING : SingleMemberGuard.NONE,
        directoryId,
        () -> wal.bootstrap(newCluster, memberId));
  }

  /// Plans joining an existing cluster. The member is identified by the peer URLs with which it was
  /// added, so its advertised URLs are not checked.
  private Plan planJoin(List<URI> ownUrls, ClusterFinder clusterFinder)
      throws IOException, InterruptedException {
    ClusterFinder.Cluster cluster = clusterFinder.find(otherMembersPeerUrls());
    Member self = findSelf(ownUrls, cluster.members().members());
    CurrentVoters voters = CurrentVoters.of(cluster.members(), self);
    LogIdentity identity = new LogIdentity(self.id(), cluster.id());
    return new Plan(
        identity,
        voters.others(),
        voters.needed(),
        false,
        cluster.members(),
        SingleMemberGuard.NONE,
        directoryId,
        () -> wal.join(identity, cluster.format()));
  }

  /// Finds the member with these peer URLs. Host names are resolved only if no URL matches
  /// literally. Exactly one member must match.
  private Member findSelf(List<URI> ownUrls, List<Member> members) {
    List<Member> found =
        members.stream()
            .filter(member -> UrlComparison.areLiterallyEqual(ownUrls, peerUrlsOf(member)))
            .toList();
    if (found.isEmpty()) {
      found =
          members.stream()
              .filter(member -> urls.areEquivalent(ownUrls, peerUrlsOf(member)))
              .toList();
    }
    if (found.size() != 1) {
      throw new ConfigRefused(
          "the cluster has no member with the peer URLs %s; add it first (etcdctl member add), then start it."
              .formatted(ownUrls));
    }
    return found.getFirst();
  }

  /// The peer URLs of the other members in `--initial-cluster`.
  private List<List<URI>> otherMembersPeerUrls() {
    return config.bootstrap().cluster().peerUrlsByName().entrySet().stream()
        .filter(member -> !member.getKey().equals(config.name()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static List<URI> peerUrlsOf(Member member) {
    return member.peerUrls().stream().map(URI::create).toList();
  }

  /// Queries the members of a running cluster.
  public interface ClusterFinder {
    /// Returns the cluster at these addresses. Blocks until a member responds.
    Cluster find(List<List<URI>> addresses) throws IOException, InterruptedException;

    /// A running cluster.
    ///
    /// @param format the level of the oldest data format among the members that responded
    record Cluster(long id, MemberList members, FeatureLevel format) {}
  }
}
