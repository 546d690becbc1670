package io.coxswain.server.gateway.limits;

import io.coxswain.server.memory.Holder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/// A request's body while it arrives. It grows with what has come, never with what was announced.
public final class ArrivingBody {
  /// Besides itself a body becomes text, a tree and a message before it is a request.
  public static final int BYTES_HELD_PER_BYTE = 4;

  private final int bytesMax;
  private final InboundBudget.Arrival arrival;
  private final String target;
  private final long announced;
  private final ByteBuf bytes = Unpooled.buffer(0);

  /// @param announced its length if the client has told it, else -1
  public ArrivingBody(
      InboundBudget inbound,
      Holder holder,
      String target,
      long announced,
      InboundBudget.Sender sender) {
    this.target = target;
    this.bytesMax = inbound.bodyBytesMax();
    this.arrival = inbound.begin(holder, BYTES_HELD_PER_BYTE, sender);
    this.announced = announced < 0 ? bytesMax : announced;
  }

  /// Adds what has come.
  ///
  /// @return false if the body is larger than a request may be
  public boolean add(ByteBuf data, boolean last) {
    if (bytes.readableBytes() + data.readableBytes() > bytesMax) {
      return false;
    }
    bytes.writeBytes(data);
    if (last) {
      arrival.isComplete(target);
    } else if (bytes.isReadable()) {
      arrival.holds(bytes.readableBytes(), announced);
    }
    return true;
  }

  /// All that has come; nothing is kept here. Its memory stays booked until it [#isOver()].
  public ByteBuf take() {
    ByteBuf whole = bytes.copy();
    bytes.clear().capacity(0);
    return whole;
  }

  /// The request was answered or refused, or its client has gone.
  public void isOver() {
    bytes.clear().capacity(0);
    arrival.isOver();
  }
}
