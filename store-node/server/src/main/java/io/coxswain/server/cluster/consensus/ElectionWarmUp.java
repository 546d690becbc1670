package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.Bytes;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.EntryBuffer;
import io.coxswain.raft.HardState;
import io.coxswain.raft.Input;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Message;
import io.coxswain.raft.Payload;
import io.coxswain.raft.RaftConfig;
import io.coxswain.raft.RaftNode;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.Ready;
import io.coxswain.raft.Recovered;
import io.coxswain.raft.Timing;
import io.coxswain.raft.TimingHistory;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// Warms up the election code by running a leader transfer and a failover among three in-memory
/// Raft nodes, which share nothing with the member's own node.
///
/// The JVM links each pattern switch on first use. That takes milliseconds, and the AOT cache
/// cannot store the result. Without a warm-up, the linking would happen in the member's first
/// election, while all writes wait (decision 033).
public final class ElectionWarmUp {
  private static final List<Long> VOTERS = List.of(1L, 2L, 3L);
  private static final Timing TIMING = new Timing(0, 100_000_000, 1_000_000_000, 100_000_000);

  private final Map<Long, RaftNode> nodes = new TreeMap<>();
  private final ArrayDeque<Message> network = new ArrayDeque<>();

  private ElectionWarmUp() {
    for (long id : VOTERS) {
      Recovered initial =
          new Recovered(
              new HardState(1, MemberId.NONE, 1),
              1,
              new ConfState(1, VOTERS, List.of()),
              TimingHistory.of(TIMING),
              new EntryBuffer(1, 1));
      nodes.put(id, new RaftNode(RaftConfig.of(id), initial, _ -> 0, 0));
    }
  }

  /// Runs the warm-up, which takes tens of milliseconds. It may run on any thread.
  ///
  /// @return the status of the last leader
  public static RaftStatus run() {
    ElectionWarmUp cluster = new ElectionWarmUp();
    cluster.stepAndDeliver(1, new Input.Campaign());
    cluster.stepAndDeliver(2, new Input.Propose(List.of(new Payload.Command(Bytes.EMPTY))));
    cluster.stepAndDeliver(2, new Input.ReadIndex(1));
    cluster.stepAndDeliver(1, new Input.TransferLeadership(2));
    cluster.stepAndDeliver(1, new Input.PeerGone(2));
    cluster.stepAndDeliver(3, new Input.PeerGone(2));
    cluster.step(3, new Input.Campaign());
    cluster.stepAndDeliver(3, new Input.Unreachable(2));
    return cluster.node(3).status();
  }

  private void stepAndDeliver(long id, Input input) {
    step(id, input);
    while (!network.isEmpty()) {
      Message message = network.remove();
      step(message.to(), new Input.Receive(message));
    }
  }

  private void step(long id, Input input) {
    RaftNode node = node(id);
    node.step(input, 0);
    while (node.hasReady()) {
      Ready ready = node.takeReady();
      network.addAll(ready.messagesNow());
      network.addAll(ready.messagesAfterPersist());
      node.step(new Input.Persisted(ready.sequence()), 0);
    }
  }

  private RaftNode node(long id) {
    return Objects.requireNonNull(nodes.get(id));
  }
}
