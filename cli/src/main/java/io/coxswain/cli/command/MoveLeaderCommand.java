package io.coxswain.cli.command;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.RaftRole;
import io.coxswain.api.admin.TransferLeadershipRequest;
import io.coxswain.api.etcd.Member;
import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.Members;
import io.coxswain.cli.cluster.Reply;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.client.report.SiteLayout;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "move-leader", description = "Transfer leadership to another member.")
final class MoveLeaderCommand extends Subcommand {
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(30);

  @Parameters(arity = "0..1", paramLabel = "NAME", description = OPTIONAL_NAME)
  @Nullable String name;

  @Option(
      names = "--to",
      paramLabel = "MEMBER",
      description = "The new leader. Default: the voter with the most up-to-date Raft log.")
  @Nullable String to;

  @Mixin Requests requests = new Requests();

  @Override
  public Integer call() throws InterruptedException {
    try (Cluster cluster = target().openCluster(name)) {
      if (cluster instanceof KubernetesCluster kubernetes) {
        Requests.requireMembers(kubernetes, to == null ? List.of() : List.of(to));
        requests.submitTask(
            kubernetes,
            terminal(),
            "move",
            StoreTaskSpec.moveLeader(kubernetes.names().name(), to));
      } else {
        transferDirectly(cluster);
      }
    }
    return 0;
  }

  private void transferDirectly(Cluster cluster) {
    List<Members.Address> addresses = cluster.addresses();
    List<Reply<DescribeResponse>> replies = cluster.members().describe(addresses);
    Reply<DescribeResponse> leader =
        replies.stream()
            .filter(reply ->
                reply
                    .response()
                    .filter(one -> one.getRaft().getRole() == RaftRole.RAFT_ROLE_LEADER)
                    .isPresent())
            .max(
                Comparator.comparingLong(
                    reply -> reply.response().orElseThrow().getRaft().getTerm()))
            .orElseThrow(() ->
                new UserError(
                    "no reachable member is the leader. Run the status command to see why."));
    List<Member> members = leader.response().orElseThrow().getMembership().getMembersList();
    List<String> names = members.stream().map(SiteLayout::nameOf).toList();
    TransferLeadershipRequest.Builder request = TransferLeadershipRequest.newBuilder();
    if (to != null) {
      Requests.requireMember(cluster.displayName(), names, to);
      request.setTargetId(members.get(names.indexOf(to)).getID());
    }
    Reply<Long> moved =
        cluster
            .members()
            .send(
                addresses.get(replies.indexOf(leader)),
                member ->
                    AdminGrpc.newBlockingStub(member)
                        .withDeadlineAfter(TRANSFER_TIMEOUT)
                        .transferLeadership(request.build())
                        .getLeaderId());
    long newLeaderId =
        moved
            .response()
            .orElseThrow(() ->
                new UserError(
                    "the leader %s did not transfer leadership: %s. The target must be a voter that"
                        + " is running and up to date.",
                    leader.member(), moved.failure()));
    members.stream()
        .filter(member -> member.getID() == newLeaderId)
        .forEach(member -> terminal().printDone(member.getName() + " is the leader"));
  }
}
