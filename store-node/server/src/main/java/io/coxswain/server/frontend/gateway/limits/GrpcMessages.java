package io.coxswain.server.frontend.gateway.limits;

import io.netty.buffer.ByteBuf;

/// Parses the length prefixes on one gRPC stream, to track how much of an incomplete message has
/// arrived.
public final class GrpcMessages {
  /// The size of gRPC's message prefix: a one-byte compression flag and a four-byte length.
  private static final int PREFIX_BYTES = 5;

  private int prefixSeen;
  private long length;
  private long seen;

  /// Scans the next bytes of the stream without consuming them.
  ///
  /// @return the bytes received of the message that is still incomplete, or 0
  public long scan(ByteBuf data) {
    int at = data.readerIndex();
    while (at < data.writerIndex()) {
      if (prefixSeen < PREFIX_BYTES) {
        int next = data.getUnsignedByte(at++);
        length = prefixSeen == 0 ? 0 : length << Byte.SIZE | next;
        prefixSeen++;
      } else {
        long step = Math.min(data.writerIndex() - at, length - seen);
        at += (int) step;
        seen += step;
      }
      if (prefixSeen == PREFIX_BYTES && seen == length) {
        prefixSeen = 0;
        seen = 0;
      }
    }
    return prefixSeen + seen;
  }

  /// Returns the full length of the incomplete message with its prefix, or 0 until the prefix has
  /// arrived.
  public long declaredBytes() {
    return prefixSeen < PREFIX_BYTES ? 0 : PREFIX_BYTES + length;
  }
}
