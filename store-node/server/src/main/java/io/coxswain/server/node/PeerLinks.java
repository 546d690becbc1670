package io.coxswain.server.node;

import io.coxswain.raft.Message;
import io.coxswain.raft.Ready;
import io.coxswain.server.forward.PeerCalls;
import io.coxswain.server.membership.MemberList;
import io.coxswain.server.peer.HealthLinks;
import io.coxswain.server.peer.LinkFigures;
import io.coxswain.server.timing.Deadlines;
import java.util.Map;
import java.util.Set;

/// The other members, as the rest of this one sees them. Thread-safe; nothing blocks.
interface PeerLinks {

  /// Queues a message for `message.to()`; it may be lost.
  void send(Message message);

  /// Has everything read that has arrived from the others; then consensus is told
  /// `ConsensusEvent.PeersRead`.
  void read();

  /// Sends the state to a member that is further behind than the log reaches; reports the end as
  /// `Input.SnapshotSent`.
  void sendSnapshot(Ready.SnapshotRequest request);

  /// The index after which members that catch up from a snapshot need the log, or `Long.MAX_VALUE`.
  long logNeededAfter();

  /// Talk to these members, under these addresses, and to nobody else.
  void update(MemberList members);

  /// Members that have been heard from for `ReconfigCheck#HEALTHY_SECONDS` without a break.
  Set<Long> longConnected();

  /// The measured ways to the others, by member id.
  Map<Long, LinkFigures> figures();

  /// Tells the meters at both ends of each link whether this member is starting or catching up.
  void settling(boolean settling);

  /// Those of them whom this member asks something.
  PeerCalls asked();

  /// How long this member waits for them.
  Deadlines deadlines();

  /// The links as the health checks use them.
  HealthLinks health();
}
