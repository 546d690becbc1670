package io.coxswain.cli.command;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.RaftRole;
import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.Members;
import io.coxswain.cli.cluster.Reply;
import io.coxswain.client.MemberCall;
import java.util.Comparator;
import java.util.List;

/// Sends a request that any one member can serve.
final class AnyMemberRequests {
  private AnyMemberRequests() {}

  /// Tries one member at a time until one responds. Followers that have a leader come first, to
  /// keep load off the leader. Learners and members without a leader, which may be partitioned,
  /// come last.
  static <T> T sendToAnyMember(
      Cluster cluster, List<Members.Address> addresses, MemberCall<T> request) {
    List<Reply<DescribeResponse>> described = cluster.members().describe(addresses);
    List<Members.Address> candidates =
        addresses.stream()
            .filter(address -> described.get(addresses.indexOf(address)).response().isPresent())
            .sorted(
                Comparator.comparingInt(address ->
                    preferenceRank(
                        described.get(addresses.indexOf(address)).response().orElseThrow())))
            .toList();
    StringBuilder failures = new StringBuilder(Reply.describeFailures(described));
    for (Members.Address address : candidates) {
      Reply<T> reply = cluster.members().send(address, request);
      if (reply.response().isPresent()) {
        return reply.response().get();
      }
      failures.append(Reply.describeFailures(List.of(reply)));
    }
    throw Reply.noResponseError(cluster.displayName(), failures.toString());
  }

  private static int preferenceRank(DescribeResponse member) {
    if (member.getRaft().getLeaderId() == 0 || member.getRaft().getLearner()) {
      return 2;
    }
    return member.getRaft().getRole() == RaftRole.RAFT_ROLE_LEADER ? 1 : 0;
  }
}
