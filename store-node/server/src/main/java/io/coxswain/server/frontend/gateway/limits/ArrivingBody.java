package io.coxswain.server.frontend.gateway.limits;

import io.coxswain.server.limits.memory.Holder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/// Buffers a request body while it arrives. The buffer grows with the received bytes and is never
/// preallocated from the declared length.
public final class ArrivingBody {
  /// The memory charged per received byte. Parsing holds a body as bytes, as text, as a tree and as
  /// a message.
  public static final int BYTES_HELD_PER_BYTE = 4;

  private final int bytesMax;
  private final InboundBudget.Arrival arrival;
  private final String target;
  private final long announced;
  private final ByteBuf bytes = Unpooled.buffer(0);

  /// @param announced the declared content length, or -1 if it is unknown
  public ArrivingBody(
      InboundBudget inbound,
      Holder holder,
      String target,
      long announced,
      InboundBudget.Sender sender) {
    this.target = target;
    this.bytesMax = inbound.bodyBytesMax();
    this.arrival = inbound.beginRequest(holder, BYTES_HELD_PER_BYTE, sender);
    this.announced = announced < 0 ? bytesMax : announced;
  }

  /// Appends received bytes.
  ///
  /// @return false if the body exceeds the size limit
  public boolean tryAppend(ByteBuf data, boolean last) {
    if (bytes.readableBytes() + data.readableBytes() > bytesMax) {
      return false;
    }
    bytes.writeBytes(data);
    if (last) {
      arrival.markComplete(target);
    } else if (bytes.isReadable()) {
      arrival.recordReceivedBytes(bytes.readableBytes(), announced);
    }
    return true;
  }

  /// Returns the received bytes and empties the buffer. Their memory stays reserved until
  /// [#release()].
  public ByteBuf takeBytes() {
    ByteBuf whole = bytes.copy();
    bytes.clear().capacity(0);
    return whole;
  }

  /// Releases the memory after the request was served or rejected, or its client disconnected.
  public void release() {
    bytes.clear().capacity(0);
    arrival.release();
  }
}
