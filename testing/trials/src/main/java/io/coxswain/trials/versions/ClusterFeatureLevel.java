package io.coxswain.trials.versions;

import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.RaiseFeatureLevelRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.trials.TrialFailed;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Raises and checks the feature level of a [MixedCluster].
public record ClusterFeatureLevel(MixedCluster cluster) {
  /// The highest level that a running member's build supports.
  public static int supportedBy(MemberProcess member) {
    return Math.max(
        1,
        member
            .admin()
            .describe(DescribeRequest.getDefaultInstance())
            .getIdentity()
            .getFeatureLevel());
  }

  /// @throws TrialFailed unless every member reports this level
  public void require(int level) throws InterruptedException {
    for (MemberProcess member : cluster.members()) {
      var _ = cluster.retry("a read at " + member.name(), member::readIndex);
      int found = member.content().featureLevel();
      if (found != level) {
        throw new TrialFailed(
            "%s reports the feature level %d instead of %d."
                .formatted(member.name(), found, level));
      }
    }
  }

  /// @throws TrialFailed unless a raise fails with `FAILED_PRECONDITION` and names the obstacle
  public void requireRaiseRefused(MemberProcess called, MemberProcess obstacle)
      throws InterruptedException {
    Status status = cluster.retry("a response to the raise", () -> tryRaise(called));
    if (status.isOk() || !String.valueOf(status.getDescription()).contains(obstacle.name())) {
      throw new TrialFailed(
          "The raise should have failed because of %s, but its status is %s."
              .formatted(obstacle.name(), status));
    }
  }

  /// Runs `coxswain-store feature-level --raise` as root.
  public void raise(Build build, Path home) throws IOException, InterruptedException {
    build.run(
        home.resolve("raise.log"),
        List.of(
            "feature-level",
            "--raise",
            "--endpoints=" + cluster.members().getFirst().clientUrl(),
            "--credentials=" + SampleData.writeCredentials(home.resolve("credentials"))));
  }

  /// Starts a stopped member with a build that is too old, and stops it once every peer has rejected it.
  ///
  /// @throws TrialFailed if it finds a leader
  public void requireRejected(MemberProcess member, Build old, long memberId)
      throws IOException, InterruptedException {
    Pattern rejection =
        Pattern.compile("member %x supports only feature level".formatted(memberId));
    old.start(member);
    for (MemberProcess peer : cluster.others(member)) {
      cluster
          .poller()
          .until(
              peer.name() + " to reject " + member.name(),
              () -> peer.firstLogLineWith(rejection).isPresent());
    }
    if (cluster.retry("the status of " + member.name(), member::status).getLeader() != 0) {
      throw new TrialFailed(
          "%s follows a leader, although %s is too old for the cluster."
              .formatted(member.name(), old));
    }
    member.stop();
  }

  private static Status tryRaise(MemberProcess called) {
    try {
      var _ = called.admin().raiseFeatureLevel(RaiseFeatureLevelRequest.getDefaultInstance());
      return Status.OK;
    } catch (StatusRuntimeException failed) {
      if (failed.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
        throw failed;
      }
      return failed.getStatus();
    }
  }
}
