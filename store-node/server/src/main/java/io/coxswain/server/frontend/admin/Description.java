package io.coxswain.server.frontend.admin;

import io.coxswain.api.admin.ContactGap;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.DiskStatus;
import io.coxswain.api.admin.EpochAcknowledgement;
import io.coxswain.api.admin.Identity;
import io.coxswain.api.admin.MembershipStatus;
import io.coxswain.api.admin.PauseStatus;
import io.coxswain.api.admin.PeerProgress;
import io.coxswain.api.admin.ProgressState;
import io.coxswain.api.admin.RaftRole;
import io.coxswain.api.admin.TimingStatus;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.api.standby.StandbyState;
import io.coxswain.raft.RaftStatus;
import io.coxswain.server.base.config.ApiVersion;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.cluster.timing.Figures;
import io.coxswain.server.statemachine.apply.ReplayStarts;
import io.coxswain.server.statemachine.contract.Membership;

/// Builds the `Describe` response from the member's current state.
final class Description {
  private final AdminBackend backend;

  Description(AdminBackend backend) {
    this.backend = backend;
  }

  DescribeResponse of(RaftStatus raft) {
    DescribeResponse.Builder response = DescribeResponse.newBuilder();
    CoordinationRecord coordination = backend.coordination().applied().get();
    if (coordination.getVersion() != 0) {
      response.setCoordination(coordination);
    }
    return response
        .setIdentity(identity())
        .setRaft(raft(raft))
        .addAllLinks(backend.links().get())
        .setDisk(disk())
        .setPause(pause())
        .setTelemetry(backend.timings().telemetry())
        .setAssessment(backend.timings().assessment())
        .setHealth(backend.health().get())
        .setTiming(timing(raft))
        .setMembership(membership(backend.membership().current(), raft))
        .setSpace(backend.space().status())
        .setAuth(AuthDescription.summary(backend.auth().get()))
        .setTenants(backend.tenants().tenants().get().all().size())
        .addAllPlaintextClients(backend.plaintextClients().get())
        .setRole(role())
        .build();
  }

  private StandbyState.Role role() {
    return switch (backend.role().get()) {
      case PRIMARY, IMPORTING -> StandbyState.Role.PRIMARY;
      case STANDBY -> StandbyState.Role.STANDBY;
      case FENCED -> StandbyState.Role.FENCED;
    };
  }

  private Identity identity() {
    AdminBackend.Identity own = backend.identity();
    return Identity.newBuilder()
        .setClusterId(own.clusterId())
        .setMemberId(own.memberId())
        .setName(own.name())
        .setBootId(own.bootId())
        .setVersion(own.version())
        .setApiVersion(ApiVersion.SERVER)
        .setUptimeNanos(backend.clock().nanoTime() - own.startNanos())
        .setWarmingUp(backend.measured().warmingUp().get())
        .setFeatureLevel(FeatureLevel.HIGHEST.number())
        .setClusterFeatureLevel(backend.featureLevel().get().number())
        .build();
  }

  private io.coxswain.api.admin.RaftStatus raft(RaftStatus status) {
    var raft =
        io.coxswain.api.admin.RaftStatus.newBuilder()
            .setRole(
                switch (status.role()) {
                  case FOLLOWER -> RaftRole.RAFT_ROLE_FOLLOWER;
                  case PRE_CANDIDATE -> RaftRole.RAFT_ROLE_PRE_CANDIDATE;
                  case CANDIDATE -> RaftRole.RAFT_ROLE_CANDIDATE;
                  case LEADER -> RaftRole.RAFT_ROLE_LEADER;
                })
            .setTerm(status.term())
            .setLeaderId(status.leader())
            .setCommitIndex(status.commit())
            .setAppliedIndex(backend.appliedIndex().getAsLong())
            .setPersistedIndex(status.persisted())
            .setLastIndex(status.lastIndex())
            .setLastTerm(status.lastTerm())
            .setLearner(status.conf().isLearner(status.id()))
            .setTransferTargetId(status.transferee());
    status.progress().forEach((id, peer) -> raft.addProgress(progress(id, peer)));
    return raft.build();
  }

  private static PeerProgress progress(long id, RaftStatus.PeerProgress peer) {
    return PeerProgress.newBuilder()
        .setMemberId(id)
        .setMatchIndex(peer.match())
        .setNextIndex(peer.next())
        .setState(
            switch (peer.state()) {
              case PROBE -> ProgressState.PROGRESS_STATE_PROBE;
              case REPLICATE -> ProgressState.PROGRESS_STATE_REPLICATE;
              case SNAPSHOT -> ProgressState.PROGRESS_STATE_SNAPSHOT;
            })
        .setRecentlyActive(peer.recentlyActive())
        .setLearner(peer.learner())
        .setSilentNanos(peer.silentNanos())
        .build();
  }

  private DiskStatus disk() {
    Figures syncs = backend.measured().disk().figures();
    return DiskStatus.newBuilder()
        .setFsyncSamples(syncs.samples())
        .setFsyncP50Nanos(syncs.p50Nanos())
        .setFsyncP99Nanos(syncs.p99Nanos())
        .setFsyncP999Nanos(syncs.p999Nanos())
        .setFsyncMaxNanos(syncs.maxNanos())
        .setOldestUnsyncedNanos(backend.measured().disk().oldestUnsyncedNanos())
        .build();
  }

  private PauseStatus pause() {
    Figures pauses = backend.measured().pauses().figures();
    return PauseStatus.newBuilder()
        .setSamples(pauses.samples())
        .setP50Nanos(pauses.p50Nanos())
        .setP99Nanos(pauses.p99Nanos())
        .setP999Nanos(pauses.p999Nanos())
        .setMaxNanos(pauses.maxNanos())
        .setSecondLargestNanos(pauses.secondLongestNanos())
        .build();
  }

  private TimingStatus timing(RaftStatus status) {
    Figures gaps = backend.measured().contact().figures();
    TimingStatus.Builder timing =
        TimingStatus.newBuilder()
            .setCurrent(ReplayStarts.toWire(status.timing().current()))
            .setPrevious(ReplayStarts.toWire(status.timing().previous()))
            .setEffectiveElectionNanos(status.electionNanos())
            .setContactGap(
                ContactGap.newBuilder()
                    .setSamples(gaps.samples())
                    .setNowNanos(backend.measured().contact().currentGapNanos())
                    .setP99Nanos(gaps.p99Nanos())
                    .setP999Nanos(gaps.p999Nanos())
                    .setMaxNanos(gaps.maxNanos()));
    status
        .progress()
        .forEach((id, peer) -> timing.addAcknowledged(acknowledged(id, peer.timingEpoch())));
    return timing
        .addAcknowledged(acknowledged(status.id(), status.timing().current().epoch()))
        .build();
  }

  private static EpochAcknowledgement acknowledged(long id, long epoch) {
    return EpochAcknowledgement.newBuilder().setMemberId(id).setEpoch(epoch).build();
  }

  private static MembershipStatus membership(Membership.Snapshot list, RaftStatus status) {
    return membership(list)
        .setChangePending(list.membershipIndex() < status.conf().index())
        .build();
  }

  static MembershipStatus.Builder membership(Membership.Snapshot list) {
    MembershipStatus.Builder membership =
        MembershipStatus.newBuilder()
            .setMembershipIndex(list.membershipIndex())
            .addAllSites(list.sites());
    for (Membership.Member member : list.members()) {
      membership.addMembers(
          Member.newBuilder()
              .setID(member.id())
              .setName(member.name())
              .addAllPeerURLs(member.peerUrls())
              .addAllClientURLs(member.clientUrls())
              .setIsLearner(member.learner()));
    }
    return membership;
  }
}
