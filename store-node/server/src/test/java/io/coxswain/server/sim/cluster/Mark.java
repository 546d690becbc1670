package io.coxswain.server.sim.cluster;

import io.coxswain.raft.Message;
import java.util.Optional;

/// Rare branches that the simulation has to come by: a report names those that it never has. Some are seen in
/// what members send, some in what they find when they start, some in a line that they log.
public enum Mark {
  PRE_VOTE_REFUSED("pre-votes refused"),
  VOTE_REFUSED("votes refused"),
  ELECTION_SANCTIONED("elections that the leader asked for"),
  LOGS_DIFFER("appends that didn't fit the follower's log"),
  SNAPSHOT_OFFERED("snapshots offered for installation"),
  READ_FORWARDED("reads asked of the leader"),
  PROPOSAL_FORWARDED("proposals forwarded"),
  ENTRY_REPLACED("entries of a dead leader replaced by others"),
  OLD_ENTRY_SENT("entries of an older term sent by a new leader"),
  LEAD_TRANSFERRED("leads handed over"),
  TIMING_CHANGED("timings changed"),
  HISTORY_COMPACTED("compactions"),
  TENANT_CHECKED("checks of a tenant's usage"),
  LEASE_RENEWED("leases renewed"),
  LEASE_ENDED("leases ended"),
  WATCH_COMPACTED("watches behind a compaction"),
  MEMBER_REPLACED("members replaced"),
  FOUNDER_CALLED("founders of a cluster of one stopped after the loss of their disk"),
  FOUNDED_AGAIN("clusters of one founded a second time by who was cut off"),
  QUORUM_RECOVERED("lost quorums recovered from one member"),
  CLUSTER_RESTORED("clusters restored from a snapshot file"),
  RESTORE_INTERRUPTED("restores interrupted by a power cut"),
  BACKUP_REPLAYED("backups replayed to a point in time"),
  LARGE_VALUES_REWRITTEN("small transactions that rewrote large values"),
  LEVEL_RAISED_AFTER_UPGRADE("feature levels raised after an upgrade"),
  OLD_CLUSTER_GOES_ON("old clusters that went on beside a recovered one"),
  READ_PAUSED("pauses between the check of a quorum and the answer"),
  RAN_ON("entries applied right after an installed snapshot"),
  LINK_RESET("links dialled again after a reset"),
  LINK_SILENT("links given up because nobody answered"),
  QUESTION_RESET("questions cut off by a reset"),
  SNAPSHOT_RESET("snapshots cut off by a reset"),
  SNAPSHOT_STALLED("snapshots that went on after nothing had moved"),
  SNAPSHOT_SILENT("snapshots given up because nothing moved"),
  SNAPSHOT_DISPLACED("snapshots given up for a newer one"),
  SNAPSHOT_UNHEARD("snapshots taken in by who was thought not to"),
  UNKNOWN_CALLER("callers answered that had joined or moved unnoticed"),
  TOLD_OF_REMOVAL("members turned away by another because they were removed"),
  TORN_TAIL_CUT("torn write batches cut off a log"),
  LOG_BEHIND_SNAPSHOT("logs opened that begin behind a snapshot"),
  LOG_BEFORE_SNAPSHOT("logs opened that hold older entries for followers"),
  PROPOSED_AGAIN(
      "proposals repeated that died with a leader",
      "proposing requests again that were lost in a leader change"),
  DEPOSED_DROPPED(
      "proposals of a deposed leader dropped", "dropped a proposal from a former leader"),
  OUTCOME_UNKNOWN(
      "requests that a snapshot left without an outcome",
      "abandoned requests whose result may be in the installed snapshot"),
  SNAPSHOT_RESUMED("snapshot transfers resumed", "resuming an interrupted snapshot transfer"),
  SNAPSHOT_INSTALLED("snapshots put in place", "installed a snapshot"),
  INSTALLATION_FINISHED(
      "installations finished at the next start", "completed an interrupted snapshot installation"),
  ENTRIES_READ_BACK("log entries read back from the disk", "read entries back from the WAL"),
  LOG_RELEASED("logs released after a flush", "flushed the state store and released the WAL"),
  DISK_FULL(
      "members stopped by a full disk",
      "the disk is full; this member appends no entries until space is freed"),
  ROOM_AGAIN("disks with room again", "the disk has enough free space again"),
  LEAD_GIVEN_UP(
      "leads handed over because of damage",
      "transferred leadership because this member's state store is corrupt"),
  TUNED(
      "timings that a leader proposed by itself",
      "changing the heartbeat interval and election timeout"),
  GAVE_WAY("leads handed to a fitter voter", "transferring leadership to a healthier voter"),
  SNAPSHOT_REFUSED("damaged snapshots refused", "rejected a received snapshot");

  /// As the report says it.
  public final String words;

  /// The log line that tells of it.
  final Optional<String> line;

  Mark(String words) {
    this.words = words;
    this.line = Optional.empty();
  }

  Mark(String words, String line) {
    this.words = words;
    this.line = Optional.of(line);
  }

  /// What a message that leaves a member tells of.
  static Optional<Mark> of(Message message) {
    return Optional.ofNullable(
        switch (message) {
          case Message.PreVoteReply reply -> reply.granted() ? null : PRE_VOTE_REFUSED;
          case Message.VoteReply reply -> reply.granted() ? null : VOTE_REFUSED;
          case Message.Vote vote -> vote.sanctioned() ? ELECTION_SANCTIONED : null;
          case Message.AppendReply reply -> reply.rejected() ? LOGS_DIFFER : null;
          case Message.InstallSnapshot _ -> SNAPSHOT_OFFERED;
          case Message.ReadRequest _ -> READ_FORWARDED;
          case Message.ProposeForward _ -> PROPOSAL_FORWARDED;
          case Message.PreVote _,
              Message.Append _,
              Message.Heartbeat _,
              Message.HeartbeatReply _,
              Message.TimeoutNow _,
              Message.ReadReply _ ->
              null;
        });
  }
}
