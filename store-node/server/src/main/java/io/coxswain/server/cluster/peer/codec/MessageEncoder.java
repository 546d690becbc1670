package io.coxswain.server.cluster.peer.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.coxswain.api.peer.Envelope;
import io.coxswain.api.peer.SnapshotHead;
import io.coxswain.api.peer.Timing;
import io.coxswain.api.raftpb.ConfState;
import io.coxswain.api.raftpb.Entry;
import io.coxswain.api.raftpb.MessageType;
import io.coxswain.api.raftpb.Snapshot;
import io.coxswain.api.raftpb.SnapshotMetadata;
import io.coxswain.raft.Message;
import io.coxswain.raft.Payload;
import io.coxswain.raft.SnapshotMeta;
import io.coxswain.server.base.wire.PayloadCodec;
import java.nio.ByteBuffer;

/// Encodes Raft messages as `raftpb.Message`, using etcd's fields where they exist. Values for
/// which etcd has no field go in the envelope. [MessageDecoder] is the inverse.
///
/// Heartbeat rounds and read request IDs are eight bytes, big-endian, in the place of etcd's
/// context. A vote request for a leader transfer carries etcd's transfer context.
public final class MessageEncoder {
  /// etcd's `campaignTransfer`.
  static final ByteString CAMPAIGN_TRANSFER = ByteString.copyFromUtf8("CampaignTransfer");

  private MessageEncoder() {}

  /// Builds an envelope with the message and its timing fields.
  public static Envelope.Builder encode(Message message) {
    Envelope.Builder envelope = Envelope.newBuilder();
    encodeTiming(message, envelope);
    envelope.setCommitOnly(message instanceof Message.Append append && append.commitOnly());
    return envelope.setMessage(encodeRaftMessage(message));
  }

  /// Builds a snapshot header with the snapshot's metadata, membership and timing.
  public static SnapshotHead.Builder encode(Message.InstallSnapshot message) {
    SnapshotMeta meta = message.meta();
    return SnapshotHead.newBuilder()
        .setMessage(encodeRaftMessage(message))
        .setMembershipIndex(meta.conf().index())
        .setTiming(encodeTiming(meta.timing().current()))
        .setPreviousTiming(encodeTiming(meta.timing().previous()));
  }

  private static io.coxswain.api.raftpb.Message encodeRaftMessage(Message message) {
    var raft =
        io.coxswain.api.raftpb.Message.newBuilder()
            .setFrom(message.from())
            .setTo(message.to())
            .setTerm(message.term());
    switch (message) {
      case Message.PreVote vote ->
          raft.setType(MessageType.MsgPreVote)
              .setIndex(vote.lastIndex())
              .setLogTerm(vote.lastTerm());
      case Message.Vote vote -> {
        raft.setType(MessageType.MsgVote).setIndex(vote.lastIndex()).setLogTerm(vote.lastTerm());
        if (vote.sanctioned()) {
          raft.setContext(CAMPAIGN_TRANSFER);
        }
      }
      case Message.PreVoteReply reply ->
          raft.setType(MessageType.MsgPreVoteResp).setReject(!reply.granted());
      case Message.VoteReply reply ->
          raft.setType(MessageType.MsgVoteResp).setReject(!reply.granted());
      case Message.Append append -> {
        raft.setType(MessageType.MsgApp)
            .setIndex(append.prevIndex())
            .setLogTerm(append.prevTerm())
            .setCommit(append.commit());
        append.entries().forEach(entry -> raft.addEntries(encodeEntry(entry)));
      }
      case Message.AppendReply reply ->
          raft.setType(MessageType.MsgAppResp)
              .setIndex(reply.index())
              .setReject(reply.rejected())
              .setRejectHint(reply.hintIndex())
              .setLogTerm(reply.hintTerm());
      case Message.Heartbeat heartbeat ->
          raft.setType(MessageType.MsgHeartbeat)
              .setCommit(heartbeat.commit())
              .setContext(encodeLong(heartbeat.round()));
      case Message.HeartbeatReply reply ->
          raft.setType(MessageType.MsgHeartbeatResp).setContext(encodeLong(reply.round()));
      case Message.TimeoutNow _ -> raft.setType(MessageType.MsgTimeoutNow);
      case Message.ReadRequest read ->
          raft.setType(MessageType.MsgReadIndex)
              .addEntries(Entry.newBuilder().setData(encodeLong(read.requestId())));
      case Message.ReadReply reply ->
          raft.setType(MessageType.MsgReadIndexResp)
              .setIndex(reply.index())
              .addEntries(Entry.newBuilder().setData(encodeLong(reply.requestId())));
      case Message.ProposeForward forward -> {
        raft.setType(MessageType.MsgProp);
        forward.payloads().forEach(payload -> raft.addEntries(encodePayload(payload)));
      }
      case Message.InstallSnapshot install ->
          raft.setType(MessageType.MsgSnap).setSnapshot(encodeSnapshot(install.meta()));
    }
    return raft.build();
  }

  private static void encodeTiming(Message message, Envelope.Builder envelope) {
    switch (message) {
      case Message.Vote vote ->
          envelope.setTiming(Timing.newBuilder().setCandidateRetryNanos(vote.retryNanos()));
      case Message.Heartbeat heartbeat ->
          envelope.setTiming(encodeTiming(heartbeat.timing()).setCampaignRank(heartbeat.rank()));
      case Message.HeartbeatReply reply ->
          envelope.setTiming(Timing.newBuilder().setAcknowledgedEpoch(reply.timingEpoch()));
      case Message.PreVote _,
          Message.PreVoteReply _,
          Message.VoteReply _,
          Message.Append _,
          Message.AppendReply _,
          Message.TimeoutNow _,
          Message.ReadRequest _,
          Message.ReadReply _,
          Message.ProposeForward _,
          Message.InstallSnapshot _ -> {}
    }
  }

  private static Timing.Builder encodeTiming(io.coxswain.raft.Timing timing) {
    return Timing.newBuilder()
        .setEpoch(timing.epoch())
        .setHeartbeatNanos(timing.heartbeatNanos())
        .setElectionNanos(timing.electionNanos())
        .setJitterNanos(timing.jitterNanos());
  }

  private static Entry encodeEntry(io.coxswain.raft.Entry entry) {
    return encodePayload(entry.payload()).setTerm(entry.term()).setIndex(entry.index()).build();
  }

  private static Entry.Builder encodePayload(Payload payload) {
    return Entry.newBuilder()
        .setType(PayloadCodec.entryType(payload))
        .setData(UnsafeByteOperations.unsafeWrap(PayloadCodec.encodeData(payload)));
  }

  private static Snapshot encodeSnapshot(SnapshotMeta meta) {
    ConfState conf =
        ConfState.newBuilder()
            .addAllVoters(meta.conf().voters())
            .addAllLearners(meta.conf().learners())
            .build();
    return Snapshot.newBuilder()
        .setMetadata(
            SnapshotMetadata.newBuilder()
                .setIndex(meta.index())
                .setTerm(meta.term())
                .setConfState(conf))
        .build();
  }

  private static ByteString encodeLong(long value) {
    return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, value));
  }
}
