package io.coxswain.cli.command;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.RaftRole;
import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.Members;
import io.coxswain.cli.cluster.Reply;
import java.util.Comparator;
import java.util.List;

/// Sends a request that any one member can serve.
final class Questions {
  private Questions() {}

  /// Tries one member at a time until one responds. Followers that have a leader come first, to
  /// keep load off the leader. Learners and members without a leader, which may be partitioned,
  /// come last.
  static <T> T first(
      Cluster cluster, List<Members.Address> addresses, Members.Question<T> question) {
    List<Reply<DescribeResponse>> described = cluster.members().describe(addresses);
    List<Members.Address> inTurn =
        addresses.stream()
            .filter(address -> described.get(addresses.indexOf(address)).answer().isPresent())
            .sorted(
                Comparator.comparingInt(address ->
                    rank(described.get(addresses.indexOf(address)).answer().orElseThrow())))
            .toList();
    StringBuilder why = new StringBuilder(Reply.silences(described));
    for (Members.Address address : inTurn) {
      Reply<T> reply = cluster.members().ask(address, question);
      if (reply.answer().isPresent()) {
        return reply.answer().get();
      }
      why.append(Reply.silences(List.of(reply)));
    }
    throw Reply.noneResponds(cluster.title(), why.toString());
  }

  private static int rank(DescribeResponse member) {
    if (member.getRaft().getLeaderId() == 0 || member.getRaft().getLearner()) {
      return 2;
    }
    return member.getRaft().getRole() == RaftRole.RAFT_ROLE_LEADER ? 1 : 0;
  }
}
