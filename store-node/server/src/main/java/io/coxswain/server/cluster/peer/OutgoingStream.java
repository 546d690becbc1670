package io.coxswain.server.cluster.peer;

import io.coxswain.api.peer.Envelope;
import io.grpc.Status;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/// Carries the envelopes of one [LinkConnection], over gRPC or as plain frames. Used on the link's event loop.
interface OutgoingStream {

  /// Receives what happens on a stream, on any thread.
  interface Listener {
    /// The stream accepts envelopes again.
    void onReady();

    /// @param envelope as [EnvelopeCodec#decode] returns it
    void onEnvelope(Envelope envelope);

    void onEnd(Status status);
  }

  /// Connects, and sends the first envelope.
  void open(Envelope first, Listener listener);

  /// The TCP socket, once there is one.
  @Nullable Channel socket();

  /// Whether the send buffer has room.
  boolean isReady();

  void write(Envelope envelope);

  void flush();

  /// Ends the stream when the other side has received what was written.
  void finish();

  /// Ends the stream at once.
  void close();
}
