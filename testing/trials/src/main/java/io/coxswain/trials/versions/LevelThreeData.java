package io.coxswain.trials.versions;

import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.api.standby.DescribeStandbyRequest;
import io.coxswain.api.standby.FenceCause;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyGrpc;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.Poller;
import io.coxswain.trials.TrialFailed;
import java.io.IOException;

/// Writes the records and log entries that feature level 3 adds. A fenced or diverged cluster
/// rejects writes, and a fence clears the divergence, so each needs a cluster of its own.
public final class LevelThreeData {
  /// The incarnation ID of a cluster that does not exist.
  private static final long OTHER_CLUSTER = 0x5ccc;

  private LevelThreeData() {}

  /// Restarts a single member with a quorum recovery, which ends its first incarnation.
  public static void recoverQuorum(MemberProcess member) throws IOException, InterruptedException {
    member.put("before-recovery", "kept");
    // A member without peers would skip the recovery.
    MemberAddRequest add =
        MemberAddRequest.newBuilder().addPeerURLs(FreePorts.url()).setIsLearner(true).build();
    var _ = member.cluster().memberAdd(add);
    member.kill();
    member.start("--recover-quorum");
    member.awaitLeader();
    member.put("after-recovery", "written");
    require(describe(member).getEarlierIncarnationsCount() == 1, "an earlier incarnation");
  }

  /// Fences the cluster with a cause, and requests a forced promotion that the fence prevents.
  public static void fence(MemberProcess member) {
    StandbyChange.Fence.Builder fence =
        StandbyChange.Fence.newBuilder()
            .setTarget(describe(member).getIncarnation())
            .setSuccessor(OTHER_CLUSTER)
            .setCause(FenceCause.newBuilder().setSuccessorEpoch(17).setSuccessorRevision(42));
    var _ = standby(member).change(StandbyChange.newBuilder().setFence(fence).build());
    StandbyChange.Force.Builder force =
        StandbyChange.Force.newBuilder().setBumpRevision(10).setUnlessFenced(true);
    StandbyStatus after =
        standby(member).change(StandbyChange.newBuilder().setForce(force).build());
    require(after.getState().hasFence(), "the cause of its fence");
  }

  /// Demotes the cluster to a standby, and marks it as diverged from its primary.
  public static void diverge(MemberProcess member) {
    StandbyChange.Demote.Builder demote =
        StandbyChange.Demote.newBuilder().setSuccessor(OTHER_CLUSTER);
    var _ = standby(member).change(StandbyChange.newBuilder().setDemote(demote).build());
    StandbyChange.Diverge.Builder diverge =
        StandbyChange.Diverge.newBuilder().setPrimary(OTHER_CLUSTER);
    StandbyStatus after =
        standby(member).change(StandbyChange.newBuilder().setDiverge(diverge).build());
    require(after.getState().getDiverged(), "its divergence");
  }

  private static StandbyStatus describe(MemberProcess member) {
    return standby(member).describe(DescribeStandbyRequest.getDefaultInstance());
  }

  private static StandbyGrpc.StandbyBlockingStub standby(MemberProcess member) {
    return StandbyGrpc.newBlockingStub(member.admin().getChannel())
        .withDeadlineAfter(Poller.DEFAULT_TIMEOUT);
  }

  /// A change whose condition does not hold succeeds without an effect.
  private static void require(boolean stored, String what) {
    if (!stored) {
      throw new TrialFailed("The member has not stored " + what + ".");
    }
  }
}
