package io.coxswain.cli.command;

import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.RaftRole;
import io.coxswain.cli.cluster.Cluster;
import io.coxswain.cli.cluster.Members;
import io.coxswain.cli.cluster.Reply;
import java.util.Comparator;
import java.util.List;

/// For work that one member does for the cluster.
final class Questions {
  private Questions() {}

  /// Asks one member after the other until one answers: followers that know a leader first, to spare it; those that may be cut off last.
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
