package io.coxswain.raft;

import io.coxswain.raft.simulation.Founding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/// Members with instant disks and links, whose messages are counted. Member 1 leads, and time passes only when the test says so.
final class CountingCluster {
  private final List<LoneMember> members = new ArrayList<>();
  private long silent = MemberId.NONE;

  CountingCluster(int voters) {
    List<Long> ids = LongStream.rangeClosed(1, voters).boxed().toList();
    ids.forEach(id -> members.add(new LoneMember(id, Founding.of(ids, LoneMember.TIMING))));
    step(1, new Input.Campaign());
  }

  LoneMember member(long id) {
    return members.get((int) id - 1);
  }

  /// Drops all further messages to this member.
  void silence(long id) {
    silent = id;
  }

  /// Returns the number of messages that follow from it, as do the other actions.
  int put(long at) {
    return step(at, new Input.Propose(List.of(LoneMember.command("put"))));
  }

  int read(long at, long requestId) {
    return step(at, new Input.ReadIndex(requestId));
  }

  int step(long at, Input input) {
    member(at).step(input);
    return deliver();
  }

  int pass(long nanos) {
    members.forEach(member -> member.pass(nanos));
    return deliver();
  }

  private int deliver() {
    List<Message> sent = new ArrayList<>();
    members.forEach(member -> sent.addAll(member.takeSent()));
    for (Message message : sent) {
      if (message.to() != silent) {
        member(message.to()).receive(message);
      }
    }
    return sent.isEmpty() ? 0 : sent.size() + deliver();
  }
}
