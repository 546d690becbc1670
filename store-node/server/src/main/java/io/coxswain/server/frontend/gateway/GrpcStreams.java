package io.coxswain.server.frontend.gateway;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.response.ChunkSink;
import io.coxswain.server.frontend.gateway.limits.ClientConnection;
import io.coxswain.server.frontend.gateway.limits.GrpcMessages;
import io.coxswain.server.frontend.gateway.limits.InboundBudget;
import io.coxswain.server.frontend.gateway.limits.InboundFlow;
import io.coxswain.server.frontend.gateway.limits.StreamResets;
import io.coxswain.server.limits.memory.CallOrigin;
import io.coxswain.server.limits.memory.FairPool;
import io.coxswain.server.statemachine.contract.Faults;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The HTTP/2 frame listener just before gRPC's. It gives each call its [ChunkSink] through a
/// thread-local, which works because gRPC opens the call while it reads the headers. It also
/// accounts for request memory.
final class GrpcStreams extends Http2FrameListenerDecorator {

  /// The memory charged per received byte. Read buffers are retained whole but are only about half
  /// full.
  private static final int BYTES_HELD_PER_BYTE = 2;

  private final Http2ConnectionHandler h2;
  private final InboundFlow flow;
  private final InboundBudget inbound;

  private final Set<String> clientStreamingPaths;

  /// The key of the stream property that holds each stream's [Outlet].
  private final Http2Connection.PropertyKey outlets;

  private record Unfinished(GrpcMessages messages, InboundBudget.Arrival arrival) {}

  /// @param clientStreamingPaths the paths of the client-streaming methods, whose calls do not
  ///     retain their request messages
  GrpcStreams(
      Http2ConnectionHandler h2,
      InboundFlow flow,
      InboundBudget inbound,
      Set<String> clientStreamingPaths) {
    super(h2.decoder().frameListener());
    this.h2 = h2;
    this.flow = flow;
    this.inbound = inbound;
    this.clientStreamingPaths = clientStreamingPaths;
    this.outlets = h2.connection().newKey();
    h2.connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamRemoved(Http2Stream stream) {
                Outlet left = stream.removeProperty(outlets);
                if (left != null) {
                  left.release();
                }
              }
            });
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int streamId,
      Http2Headers headers,
      int padding,
      boolean endOfStream)
      throws Http2Exception {
    ChunkSink.OPENING.set(attachChunkSink(context, streamId, headers));
    try {
      super.onHeadersRead(context, streamId, headers, padding, endOfStream);
    } finally {
      // Set null instead of calling remove(). After remove(), every call would allocate a new
      // thread-local entry.
      ChunkSink.OPENING.set(null);
    }
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int streamId,
      Http2Headers headers,
      int streamDependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean endOfStream)
      throws Http2Exception {
    ChunkSink.OPENING.set(attachChunkSink(context, streamId, headers));
    try {
      super.onHeadersRead(
          context, streamId, headers, streamDependency, weight, exclusive, padding, endOfStream);
    } finally {
      ChunkSink.OPENING.set(null);
    }
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endOfStream)
      throws Http2Exception {
    Http2Stream stream = h2.connection().stream(streamId);
    Outlet outlet = stream == null ? null : stream.getProperty(outlets);
    if (stream != null && outlet != null) {
      int frameBytes = data.readableBytes() + padding;
      if (!outlet.tryReserveForFrame(
          data.readableBytes(), flow.unconsumedBytes(stream) - frameBytes)) {
        rejectStream(context, streamId);
        return frameBytes;
      }
      trackPartialMessage(outlet, data, endOfStream);
    }
    return super.onDataRead(context, streamId, data, padding, endOfStream);
  }

  private Outlet attachChunkSink(
      ChannelHandlerContext context, int streamId, Http2Headers headers) {
    ClientConnection.of(context.channel()).onGrpcCall(headers);
    Outlet outlet = new Outlet(context, streamId, headers.path());
    Http2Stream stream = h2.connection().stream(streamId);
    if (stream != null && stream.getProperty(outlets) == null) {
      stream.setProperty(outlets, outlet);
    }
    return outlet;
  }

  /// Charges partly received gRPC messages to the inbound budget.
  private void trackPartialMessage(Outlet outlet, ByteBuf data, boolean endOfStream) {
    Unfinished known = outlet.unfinished;
    if (known == null) {
      if (endOfStream) {
        return; // The request fits in one frame, as most do.
      }
      InboundBudget.Sender sender = outlet.createSenderControl();
      known =
          new Unfinished(
              new GrpcMessages(),
              inbound.beginRequest(outlet.origin.holder(), BYTES_HELD_PER_BYTE, sender));
      outlet.unfinished = known;
    }
    long incomplete = known.messages().scan(data);
    if (incomplete == 0 || endOfStream) {
      known.arrival().markComplete(outlet.path == null ? "" : outlet.path);
    } else {
      known.arrival().recordReceivedBytes(incomplete, known.messages().declaredBytes());
    }
  }

  /// Rejects the stream with etcd's "too many requests" error, bypassing gRPC.
  private void rejectStream(ChannelHandlerContext context, int streamId) {
    ClientConnection.of(context.channel()).pacedInput().onStreamRejected();
    Status status = Faults.toStatus(new RequestFailed(WireError.TOO_MANY_REQUESTS));
    Http2Headers trailers =
        new DefaultHttp2Headers()
            .status("200")
            .set("content-type", "application/grpc")
            .set("grpc-status", Integer.toString(status.getCode().value()))
            .set("grpc-message", String.valueOf(status.getDescription()));
    var _ = h2.encoder().writeHeaders(context, streamId, trailers, 0, true, context.newPromise());
    StreamResets.reset(h2, context, streamId, Http2Error.NO_ERROR);
    h2.flush(context);
  }

  private final class Outlet implements ChunkSink, ParsedRequests.Account {
    private final ChannelHandlerContext context;
    private final int streamId;
    private final @Nullable CharSequence path;
    private final CallOrigin origin;

    /// The state of a partly received message. Null until a DATA frame arrives that does not end
    /// the stream.
    private @Nullable Unfinished unfinished;

    private FairPool.@Nullable Reservation retained;
    private long receivedBytes;
    private long objectBytes;

    Outlet(ChannelHandlerContext context, int streamId, @Nullable CharSequence path) {
      this.context = context;
      this.streamId = streamId;
      this.path = path;
      this.origin = ClientConnection.of(context.channel()).origin();
    }

    /// Reserves memory for the request that the call retains, and for messages that gRPC buffers
    /// until the service requests them. Returns false if the memory is not available.
    boolean tryReserveForFrame(int newBytes, int bufferedBytes) {
      receivedBytes += newBytes;
      if (receivedBytes <= InboundBudget.SMALL_REQUEST_BYTES) {
        return true;
      }

      long kept = clientStreamingPaths.contains(String.valueOf(path)) ? 0 : receivedBytes;
      long buffered = bufferedBytes > 0 ? (long) bufferedBytes + newBytes : 0;
      return tryReserve(Math.max(kept, BYTES_HELD_PER_BYTE * buffered));
    }

    @Override
    public boolean reserveOrReject(long parsedBytes) {
      if (h2.connection().stream(streamId) == null) {
        return false;
      }
      objectBytes += parsedBytes;
      boolean admitted = tryReserve(receivedBytes);
      if (!admitted) {
        createSenderControl().refuse();
      }
      return admitted;
    }

    InboundBudget.Sender createSenderControl() {
      return flow.createSenderControl(context, streamId, () -> rejectStream(context, streamId));
    }

    private boolean tryReserve(long wireBytes) {
      if (retained == null) {
        retained = inbound.openRequestPool().newReservation(origin.holder(), this::reset);
      }
      return retained.tryResize(inbound.openRequestCost(wireBytes) + objectBytes);
    }

    void release() {
      if (unfinished != null) {
        unfinished.arrival().release();
      }
      if (retained != null) {
        retained.release();
      }
    }

    @Override
    public CallOrigin origin() {
      return origin;
    }

    @Override
    public void send(ByteString chunk, ChunkWriteListener sent) {
      ByteBuffer[] parts = chunk.asReadOnlyByteBufferList().toArray(ByteBuffer[]::new);
      // Wraps the chunk without copying.
      ByteBuf data = Unpooled.wrappedBuffer(parts.length, parts);
      var _ =
          h2.encoder()
              .writeData(context, streamId, data, 0, false, context.newPromise())
              .addListener(done -> sent.onComplete(done.isSuccess()));
      h2.flush(context);
    }

    @Override
    public boolean isWritable() {
      return context.channel().isWritable();
    }

    @Override
    public void refuseStream() {
      context
          .executor()
          .execute(() -> StreamResets.reset(h2, context, streamId, Http2Error.REFUSED_STREAM));
    }

    /// Resets the stream with `INTERNAL_ERROR`. Clients treat that as transient and resume their
    /// watches.
    @Override
    public void reset() {
      context
          .executor()
          .execute(() -> StreamResets.reset(h2, context, streamId, Http2Error.INTERNAL_ERROR));
    }
  }
}
