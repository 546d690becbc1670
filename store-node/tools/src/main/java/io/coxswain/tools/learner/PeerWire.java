package io.coxswain.tools.learner;

import io.coxswain.api.migration.LearnerIdentity;
import io.coxswain.api.raftpb.Message;
import io.coxswain.api.raftpb.MessageType;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;

/// etcd's `message` codec and headers (`server/etcdserver/api/rafthttp`). The `msgappv2` codec is
/// not needed, because etcd uses it only for peers that request it.
final class PeerWire {
  static final String MESSAGES = "/raft/stream/message/";
  static final String CLUSTER = "X-Etcd-Cluster-ID";

  /// The keepalive message, which prevents etcd from closing an idle stream.
  static final Message LINK_HEARTBEAT =
      Message.newBuilder().setType(MessageType.MsgHeartbeat).build();

  /// The size limit of a message. etcd sends at most 1 MiB of entries, or a single larger entry.
  static final int MESSAGE_BYTES_MAX = 32 << 20;

  private PeerWire() {}

  static Map<String, String> headers(LearnerIdentity self) {
    return Map.of(
        CLUSTER,
        Long.toHexString(self.getClusterId()),
        "X-Server-From",
        Long.toHexString(self.getMemberId()),
        "X-Server-Version",
        self.getVersion(),
        "X-Min-Cluster-Version",
        "3.0.0");
  }

  static Message read(InputStream in) throws IOException {
    long length = new DataInputStream(in).readLong();
    if (length < 0 || length > MESSAGE_BYTES_MAX) {
      throw new IOException("a peer message has an invalid length of %d bytes".formatted(length));
    }
    byte[] bytes = in.readNBytes((int) length);
    if (bytes.length < length) {
      throw new EOFException("a peer message is truncated");
    }
    return Message.parseFrom(bytes);
  }

  static void write(Message message, OutputStream out) throws IOException {
    new DataOutputStream(out).writeLong(message.getSerializedSize());
    message.writeTo(out);
  }
}
