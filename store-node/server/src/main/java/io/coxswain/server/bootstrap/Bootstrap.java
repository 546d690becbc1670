package io.coxswain.server.bootstrap;

import io.coxswain.api.peer.RecallReply;
import io.coxswain.api.peer.RecallRequest;
import io.coxswain.raft.quorum.Quorum;
import io.coxswain.server.config.ConfigRefused;
import io.coxswain.server.config.NodeConfig;
import io.coxswain.server.contract.Membership.Member;
import io.coxswain.server.membership.MemberList;
import io.coxswain.server.version.FeatureLevel;
import io.coxswain.server.wal.LogIdentity;
import io.coxswain.server.wal.RecoveredLog;
import io.coxswain.server.wal.WriteAheadLog;
import io.coxswain.server.world.Disk;
import io.coxswain.server.world.Randomness;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides how a member starts: from its data, as a founder of a new cluster, or by joining one.
///
/// An empty data directory may belong to a member that lost its disk: such a one could vote twice, or be
/// counted for entries it forgot. So a member with an empty directory takes four steps, and each is done before the next begins:
///
/// 1. a quorum, counted among the other voters, says that it does not remember this member id ([Plan#question()]);
/// 2. an id is drawn for the data directory, and on disk here ([DirectoryId]);
/// 3. a quorum has that id on disk, and knows of no other directory of this member ([Plan#registration()], [DirectoryIds]);
/// 4. the log is made, the directory's id is deleted, and only now the member votes and acknowledges.
///
/// Why a quorum q of the n - 1 others, both of them for n = 3: the q that registered the first directory and the q
/// that are asked about a second one have at least 2q - (n - 1) members in common, which is two for any odd n.
/// So one of those may have lost its disk as well, and the other still says no. With one answer less, two
/// members that lost their disks could let each other in. Whom it once voted for does not matter, so it need
/// not be up.
public final class Bootstrap {
  private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);

  private final WalBootstrap origin;
  private final DirectoryId mark;
  private final RevertMarker reverted;
  private final NodeConfig config;
  private final UrlComparison urls;

  public Bootstrap(Disk disk, NodeConfig config, Randomness randomness, UrlComparison urls) {
    this.origin = new WalBootstrap(disk);
    this.mark = new DirectoryId(disk, randomness);
    this.reverted = new RevertMarker(disk);
    this.config = config;
    // The members of a site may share the address and port of a gateway that routes by name.
    this.urls = config.site().getName().isEmpty() ? urls : new UrlComparison(Optional::of);
  }

  /// Who this member is, and what is still to be done before it may take part.
  ///
  /// @param others addresses of the members to ask first; empty if there is nothing to ask
  /// @param answersNeeded how many of them must have answered, to each of the two questions; 0 after a restore
  /// @param genesisMember one of those that the cluster was founded with
  /// @param known whom a joiner can talk to before its own log tells it; else empty
  /// @param founder detects that the founder of a single-member cluster has lost its disk
  public record Plan(
      LogIdentity identity,
      List<List<URI>> others,
      int answersNeeded,
      boolean genesisMember,
      MemberList known,
      SingleMemberGuard founder,
      DirectoryId mark,
      LogSource source) {

    /// Whether a cluster of this member alone is about to be founded, with nobody to ask.
    public boolean foundsAlone() {
      return genesisMember && others.isEmpty();
    }

    /// The plan for the newest member list in these answers, if a member to ask was removed or has
    /// moved since: too few of them may be left. This member then asks the current voters, as if
    /// it had just been started to join them.
    public Optional<Plan> revisedBy(List<RecallReply> answers) {
      // A peer that has applied only some of the initial entries has an incomplete list.
      long knownIndex = Math.max(known.index(), others.size() + 1);
      return RemotePeers.newest(answers)
          .map(Census.Cluster::members)
          .filter(list -> list.index() > knownIndex && !others.stream().allMatch(listedIn(list)))
          .flatMap(list ->
              list.toSnapshot()
                  .byId(identity.memberId())
                  .map(self -> withVoters(CurrentVoters.of(list, self), list)))
          .filter(revised -> revised.answersNeeded > 0);
    }

    private static Predicate<List<URI>> listedIn(MemberList list) {
      return address ->
          list.members().stream().anyMatch(member -> UrlComparison.sameText(address, urls(member)));
    }

    private Plan withVoters(CurrentVoters voters, MemberList list) {
      return new Plan(
          identity, voters.others(), voters.needed(), genesisMember, list, founder, mark, source);
    }

    /// Asks whether this member is remembered.
    public RecallRequest question() throws IOException {
      return asking(mark.found()).build();
    }

    /// Asks to register the data directory of this member; its id is on disk when this returns.
    public RecallRequest registration() throws IOException {
      return asking(mark.drawn()).setBirth(true).build();
    }

    private RecallRequest.Builder asking(long found) {
      return RecallRequest.newBuilder()
          .setClusterId(identity.clusterId())
          .setMemberId(identity.memberId())
          .setBirthMark(found);
    }

    /// Makes or opens the log, once both questions are answered. From here on the member may take part.
    public WriteAheadLog.Opened open() throws IOException {
      WriteAheadLog.Opened opened = source.open();
      mark.forget();
      return opened;
    }
  }

  /// The voters of a running cluster but this member, and how many of them must answer.
  private record CurrentVoters(List<List<URI>> others, int needed) {
    static CurrentVoters of(MemberList list, Member self) {
      List<List<URI>> others =
          list.members().stream()
              .filter(member -> !member.learner() && member.id() != self.id())
              .map(Bootstrap::urls)
              .toList();
      int voting = others.size() + (self.learner() ? 0 : 1);
      return new CurrentVoters(others, Math.min(Quorum.of(voting), others.size()));
    }
  }

  /// Makes or opens the log.
  interface LogSource {
    WriteAheadLog.Opened open() throws IOException;
  }

  /// @param census asks members of a running cluster, if this one joins it
  public Plan plan(Census census) throws IOException, InterruptedException {
    if (origin.exists()) {
      reverted.requireAbsent();
      WriteAheadLog.Opened opened = origin.reopen(config);
      MemberList known = MemberList.EMPTY;
      if (opened.recovered().lastIndex() == 0) {
        config.bootstrap().cluster().requireReadable();
        known = census.find(listedOthers()).members();
      } else if (!config.bootstrap().cluster().mistake().isEmpty()) {
        LOG.atWarn()
            .addKeyValue("reason", config.bootstrap().cluster().mistake())
            .log("ignoring --initial-cluster because the data directory is already initialized");
      }
      return new Plan(
          opened.recovered().identity(),
          isNewlyRestored(opened.recovered()) ? listedOthers() : List.of(),
          0,
          false,
          known,
          SingleMemberGuard.of(opened.recovered()),
          mark,
          () -> opened);
    }
    NodeConfig.Bootstrap bootstrap = config.bootstrap();
    List<URI> own = bootstrap.cluster().requireMember(config.name());
    return switch (bootstrap.state()) {
      case NEW -> {
        requireAdvertised(own);
        yield born(NewCluster.of(bootstrap.cluster(), bootstrap.token()));
      }
      case EXISTING -> joins(own, census);
    };
  }

  /// A restore leaves a log that begins at a snapshot, in term 1. The first election ends that term.
  static boolean isNewlyRestored(RecoveredLog log) {
    return log.snapshot().index() > 0 && log.hardState().term() == 1;
  }

  /// Whoever starts a member under another one's name is stopped here.
  private void requireAdvertised(List<URI> listed) {
    List<URI> advertised = config.urls().advertisePeer();
    if (!urls.same(listed, advertised)) {
      throw new ConfigRefused(
          "--initial-cluster has %s=%s but --initial-advertise-peer-urls=%s; make them the same."
              .formatted(config.name(), listed, advertised));
    }
  }

  private Plan born(NewCluster genesis) {
    long memberId = genesis.idOf(config.name());
    List<List<URI>> others =
        genesis.members().stream()
            .filter(member -> member.id() != memberId)
            .map(NewCluster.FirstMember::peerUrls)
            .toList();
    return new Plan(
        new LogIdentity(memberId, genesis.clusterId()),
        others,
        Math.min(Quorum.of(others.size() + 1), others.size()),
        true,
        MemberList.EMPTY,
        others.isEmpty() ? SingleMemberGuard.UNBORN : SingleMemberGuard.NONE,
        mark,
        () -> origin.bear(genesis, memberId));
  }

  /// Its URLs are those that it was added with, so what it advertises does not matter.
  private Plan joins(List<URI> own, Census census) throws IOException, InterruptedException {
    Census.Cluster cluster = census.find(listedOthers());
    Member self = self(own, cluster.members().members());
    CurrentVoters voters = CurrentVoters.of(cluster.members(), self);
    LogIdentity identity = new LogIdentity(self.id(), cluster.id());
    return new Plan(
        identity,
        voters.others(),
        voters.needed(),
        false,
        cluster.members(),
        SingleMemberGuard.NONE,
        mark,
        () -> origin.join(identity, cluster.format()));
  }

  /// The member with these URLs. Hosts are looked up only if none has them as they are written, and have to lead to one member alone.
  private Member self(List<URI> own, List<Member> members) {
    List<Member> found =
        members.stream().filter(member -> UrlComparison.sameText(own, urls(member))).toList();
    if (found.isEmpty()) {
      found = members.stream().filter(member -> urls.same(own, urls(member))).toList();
    }
    if (found.size() != 1) {
      throw new ConfigRefused(
          "the cluster has no member with the peer URLs %s; add it first (etcdctl member add), then start it."
              .formatted(own));
    }
    return found.getFirst();
  }

  /// Addresses in `--initial-cluster` but this member's own.
  private List<List<URI>> listedOthers() {
    return config.bootstrap().cluster().peerUrlsByName().entrySet().stream()
        .filter(member -> !member.getKey().equals(config.name()))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static List<URI> urls(Member member) {
    return member.peerUrls().stream().map(URI::create).toList();
  }

  /// Asks members over the network.
  public interface Census {
    /// The cluster that these addresses belong to; waits until one answers.
    Cluster find(List<List<URI>> addresses) throws IOException, InterruptedException;

    /// A running cluster.
    ///
    /// @param format the level of the oldest data format among the members that responded
    record Cluster(long id, MemberList members, FeatureLevel format) {}
  }
}
