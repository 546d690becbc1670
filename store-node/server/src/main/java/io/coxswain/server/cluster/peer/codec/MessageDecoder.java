package io.coxswain.server.cluster.peer.codec;

import com.google.protobuf.ByteString;
import io.coxswain.api.peer.Envelope;
import io.coxswain.api.peer.SnapshotHead;
import io.coxswain.api.raftpb.SnapshotMetadata;
import io.coxswain.raft.ConfState;
import io.coxswain.raft.Entry;
import io.coxswain.raft.Message;
import io.coxswain.raft.Payload;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.raft.Timing;
import io.coxswain.raft.TimingHistory;
import io.coxswain.server.base.wire.PayloadCodec;
import io.coxswain.server.base.wire.UnreadableEntry;
import java.util.ArrayList;
import java.util.List;

/// Decodes and validates a peer's Raft messages. All input is untrusted.
public final class MessageDecoder {
  private MessageDecoder() {}

  /// @throws UnreadableEntry if the envelope holds no valid message
  public static Message decode(Envelope envelope) throws UnreadableEntry {
    try {
      return decode(envelope.getMessage(), envelope.getTiming(), envelope.getCommitOnly());
    } catch (IllegalArgumentException invalid) {
      throw new UnreadableEntry(
          "invalid " + envelope.getMessage().getType() + " message: " + invalid.getMessage(),
          invalid);
    }
  }

  /// @throws UnreadableEntry if the header does not describe a valid snapshot
  public static Message.InstallSnapshot decode(SnapshotHead head) throws UnreadableEntry {
    if (!Checksums.isIntact(head)) {
      throw new UnreadableEntry("the snapshot header has a wrong checksum");
    }
    try {
      var raft = head.getMessage();
      SnapshotMetadata metadata = raft.getSnapshot().getMetadata();
      ConfState conf =
          new ConfState(
              head.getMembershipIndex(),
              metadata.getConfState().getVotersList(),
              metadata.getConfState().getLearnersList());
      TimingHistory timing =
          new TimingHistory(decodeTiming(head.getTiming()), decodeTiming(head.getPreviousTiming()));
      SnapshotMeta meta = new SnapshotMeta(metadata.getIndex(), metadata.getTerm(), conf, timing);
      return new Message.InstallSnapshot(raft.getFrom(), raft.getTo(), raft.getTerm(), meta);
    } catch (IllegalArgumentException invalid) {
      throw new UnreadableEntry("invalid snapshot: " + invalid.getMessage(), invalid);
    }
  }

  private static Message decode(
      io.coxswain.api.raftpb.Message raft, io.coxswain.api.peer.Timing timing, boolean commitOnly)
      throws UnreadableEntry {
    long from = raft.getFrom();
    long to = raft.getTo();
    long term = raft.getTerm();
    return switch (raft.getType()) {
      case MsgPreVote -> new Message.PreVote(from, to, term, raft.getIndex(), raft.getLogTerm());
      case MsgPreVoteResp -> new Message.PreVoteReply(from, to, term, !raft.getReject());
      case MsgVote ->
          new Message.Vote(
              from,
              to,
              term,
              raft.getIndex(),
              raft.getLogTerm(),
              timing.getCandidateRetryNanos(),
              raft.getContext().equals(MessageEncoder.CAMPAIGN_TRANSFER));
      case MsgVoteResp -> new Message.VoteReply(from, to, term, !raft.getReject());
      case MsgApp ->
          new Message.Append(
              from,
              to,
              term,
              raft.getIndex(),
              raft.getLogTerm(),
              decodeEntries(raft.getEntriesList()),
              raft.getCommit(),
              commitOnly);
      case MsgAppResp ->
          new Message.AppendReply(
              from,
              to,
              term,
              raft.getIndex(),
              raft.getReject(),
              raft.getRejectHint(),
              raft.getLogTerm());
      case MsgHeartbeat ->
          new Message.Heartbeat(
              from,
              to,
              term,
              raft.getCommit(),
              decodeLong(raft.getContext()),
              decodeTiming(timing),
              timing.getCampaignRank());
      case MsgHeartbeatResp ->
          new Message.HeartbeatReply(
              from, to, term, decodeLong(raft.getContext()), timing.getAcknowledgedEpoch());
      case MsgTimeoutNow -> new Message.TimeoutNow(from, to, term);
      case MsgReadIndex -> new Message.ReadRequest(from, to, term, decodeRequestId(raft));
      case MsgReadIndexResp ->
          new Message.ReadReply(from, to, term, decodeRequestId(raft), raft.getIndex());
      case MsgProp ->
          new Message.ProposeForward(from, to, term, decodePayloads(raft.getEntriesList()));
      case MsgHup,
          MsgBeat,
          MsgSnap,
          MsgUnreachable,
          MsgSnapStatus,
          MsgCheckQuorum,
          MsgTransferLeader,
          MsgStorageAppend,
          MsgStorageAppendResp,
          MsgStorageApply,
          MsgStorageApplyResp,
          MsgForgetLeader ->
          throw new UnreadableEntry(raft.getType() + " is a local message type");
    };
  }

  private static Timing decodeTiming(io.coxswain.api.peer.Timing timing) {
    return new Timing(
        timing.getEpoch(),
        timing.getHeartbeatNanos(),
        timing.getElectionNanos(),
        timing.getJitterNanos());
  }

  private static List<Entry> decodeEntries(List<io.coxswain.api.raftpb.Entry> wire)
      throws UnreadableEntry {
    List<Entry> entries = new ArrayList<>(wire.size());
    for (io.coxswain.api.raftpb.Entry entry : wire) {
      entries.add(new Entry(entry.getTerm(), entry.getIndex(), decodePayload(entry)));
    }
    return entries;
  }

  private static List<Payload> decodePayloads(List<io.coxswain.api.raftpb.Entry> wire)
      throws UnreadableEntry {
    List<Payload> payloads = new ArrayList<>(wire.size());
    for (io.coxswain.api.raftpb.Entry entry : wire) {
      payloads.add(decodePayload(entry));
    }
    return payloads;
  }

  private static Payload decodePayload(io.coxswain.api.raftpb.Entry entry) throws UnreadableEntry {
    if (!entry.getUnknownFields().asMap().isEmpty()) {
      throw new UnreadableEntry("an entry of an unknown type");
    }
    return PayloadCodec.decode(entry.getType(), entry.getData().toByteArray());
  }

  private static long decodeRequestId(io.coxswain.api.raftpb.Message raft) throws UnreadableEntry {
    if (raft.getEntriesCount() != 1) {
      throw new UnreadableEntry(raft.getType() + " must have exactly one request ID");
    }
    return decodeLong(raft.getEntries(0).getData());
  }

  private static long decodeLong(ByteString bytes) throws UnreadableEntry {
    if (bytes.size() != Long.BYTES) {
      throw new UnreadableEntry("a number of %d bytes instead of 8".formatted(bytes.size()));
    }
    return bytes.asReadOnlyByteBuffer().getLong();
  }
}
