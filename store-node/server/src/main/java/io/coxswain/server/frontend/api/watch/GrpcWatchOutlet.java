package io.coxswain.server.frontend.api.watch;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.metrics.SampledCall;
import io.coxswain.server.frontend.api.response.Headers;
import io.coxswain.server.frontend.api.response.WatchPieces;
import io.coxswain.server.statemachine.contract.Faults;
import io.coxswain.server.statemachine.watch.WatchAccount;
import io.coxswain.server.statemachine.watch.WatchOutlet;
import io.coxswain.server.statemachine.watch.WatchStream.ResumeRule;
import io.coxswain.server.statemachine.watch.WatchStream.WatchSpec;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Sends a watch stream's responses to a gRPC client. The `WatchHub` sends from the watch lane, and
/// [WatchRequestHandler] ends the call from the client's event loop, so a lock serializes the messages.
public final class GrpcWatchOutlet implements WatchOutlet {
  /// The watch ID of a response that belongs to no particular watcher.
  private static final long NO_WATCH_ID = -1;

  /// The most bytes of events in one response: a gRPC message's limit, less room for the header.
  private static final int EVENT_BYTES_MAX = Integer.MAX_VALUE - 1024;

  private final ServerCallStreamObserver<WatchResponse> client;
  private final Headers headers;
  private final UnreadBytes unread;
  private final SharedEvent.Pool sharedEvents;
  private final WatchAccount account;
  private final Access access;
  private final CallerIdentity caller = CallerIdentity.current();

  /// The underlying call, or null for an in-process client.
  private final @Nullable WatchCall<?, ?> call = WatchCall.current();

  private boolean closed;

  /// Whether the client has been sent the beginning of a message, but not its end.
  private boolean midMessage;

  /// Whether the call ends as soon as its client has read all responses.
  private volatile boolean ending;

  /// Creates the outlet. Construct it in the gRPC handler, because it reads the call's context.
  public GrpcWatchOutlet(
      ServerCallStreamObserver<WatchResponse> client,
      Headers headers,
      UnreadBytes unread,
      SharedEvent.Pool sharedEvents,
      WatchAccount account,
      Access access) {
    this.access = access;
    this.account = account;
    this.client = client;
    this.headers = headers;
    this.unread = unread;
    this.sharedEvents = sharedEvents;
  }

  @Override
  public String clientAddress() {
    return call == null ? "" : SampledCall.addressOf(call);
  }

  @Override
  public boolean isReady() {
    return unread.canSendMore();
  }

  @Override
  public synchronized void send(Notice notice) {
    if (!isOpen()) {
      return;
    }
    if (midMessage) {
      closed = true;
      abort();
      return;
    }
    if (call != null
        && call.canBypassGrpc()
        && notice instanceof Notice.Events events
        && Iterables.any(events.events(), SharedEvent::isLarge)) {
      sendLarge(events, call);
      return;
    }
    sendMessage(toWire(notice, headers));
  }

  private boolean isOpen() {
    return !closed && !ending && !client.isCancelled();
  }

  private void sendMessage(WatchResponse message) {
    boolean packed = call != null && call.wouldBeBatched(message);
    client.onNext(message);
    unread.recordSent(message.getSerializedSize(), packed);
  }

  private void sendLarge(Notice.Events notice, WatchCall<?, ?> watchCall) {
    WatchResponse envelope =
        toWire(
            new Notice.Events(notice.watchId(), notice.revision(), List.of(), notice.fragment()),
            headers);
    List<SharedEvent> events = notice.events().stream().map(sharedEvents::of).toList();
    watchCall.sendLargeEvents(envelope, events);
    unread.recordSent(events);
  }

  @Override
  public Optional<PiecewiseResponse> newPiecewiseResponse(long watchId, long revision) {
    WatchResponse envelope =
        toWire(new Notice.Events(watchId, revision, List.of(), false), headers);
    return Optional.ofNullable(call).map(watchCall -> new Piecewise(envelope, watchCall));
  }

  private final class Piecewise implements PiecewiseResponse {
    private final WatchResponse envelope;
    private final WatchCall<?, ?> watchCall;
    private long eventBytes;

    Piecewise(WatchResponse envelope, WatchCall<?, ?> watchCall) {
      this.envelope = envelope;
      this.watchCall = watchCall;
    }

    @Override
    public boolean tryReserve(List<Event> events) {
      eventBytes += watchCall.sizeOf(events);
      return eventBytes <= EVENT_BYTES_MAX;
    }

    @Override
    public void send(List<Event> events, boolean last) {
      synchronized (GrpcWatchOutlet.this) {
        if (!isOpen()) {
          return;
        }
        if (watchCall.canBypassGrpc()) {
          sendAsBytes(events);
        } else {
          sendToJsonGateway(events, last);
        }
        midMessage = !last;
      }
    }

    private void sendAsBytes(List<Event> events) {
      ByteString fields = WatchResponse.newBuilder().addAllEvents(events).build().toByteString();
      if (midMessage) {
        watchCall.continueMessage(fields);
      } else {
        watchCall.beginMessage(envelope, fields, (int) eventBytes);
      }
      unread.recordSent(fields.size(), false);
    }

    private void sendToJsonGateway(List<Event> events, boolean last) {
      WatchResponse.Builder piece = envelope.toBuilder().addAllEvents(events).setFragment(!last);
      if (!midMessage) {
        WatchPieces.markFirst(piece, eventBytes);
      }
      sendMessage(piece.build());
    }
  }

  @Override
  public long unreadNanos() {
    return unread.oldestUnreadNanos();
  }

  @Override
  public long unreadBytes() {
    return unread.totalBytes();
  }

  @Override
  public boolean joinsFragments() {
    return call != null && call.isFromGoClient();
  }

  @Override
  public WatchAccount account() {
    return account;
  }

  @Override
  public boolean mayRead(WatchSpec spec) {
    return access.isAuthorized(
        caller,
        WatchCreateRequest.newBuilder().setKey(spec.key()).setRangeEnd(spec.rangeEnd()).build());
  }

  @Override
  public Optional<ResumeRule> resumeRule() {
    return call == null ? Optional.empty() : call.resumeRule();
  }

  @Override
  public void endUnauthorized() {
    ending = true;
    endIfDrained();
  }

  /// Closing the call earlier would drop the responses that are queued in [WatchCall].
  private void endIfDrained() {
    synchronized (this) {
      if (closed || !client.isReady()) {
        return;
      }
      close();
    }
    client.onError(Access.WITHDRAWN.asRuntimeException());
  }

  @Override
  public void abort() {
    unread.resetStream();
  }

  /// Records that the client has read everything that was sent.
  ///
  /// @return whether the hub is waiting for the stream to become ready
  boolean onDrained() {
    if (ending) {
      endIfDrained();
    }
    return unread.onDrained();
  }

  /// Ends the stream with an error; later notices are dropped.
  synchronized void fail(Throwable failure) {
    if (!closed) {
      closed = true;
      client.onError(Faults.toStatus(failure).asRuntimeException());
      if (!unread.canSendMore()) {
        // Reset the stream, because a client that is not reading would never see the error.
        unread.resetStream();
      }
      unread.onDrained();
    }
  }

  /// Drops later notices and releases the stream's memory. Called when the call has ended.
  synchronized void close() {
    closed = true;
    unread.onDrained();
  }

  static WatchResponse toWire(Notice notice, Headers headers) {
    WatchResponse.Builder response =
        WatchResponse.newBuilder()
            .setHeader(headers.atRevision(notice.revision()))
            .setWatchId(notice.watchId());
    return switch (notice) {
      case Notice.Created _ -> response.setCreated(true).build();
      case Notice.Cancelled cancelled when cancelled.compactRevision() > 0 ->
          // As in etcd, the header of a compaction error has no revision.
          response
              .setHeader(headers.withoutRevision())
              .setCanceled(true)
              .setCompactRevision(cancelled.compactRevision())
              .setCancelReason(cancelled.reason())
              .build();
      case Notice.Cancelled cancelled ->
          // A rejected watcher is created and cancelled in one message, without an ID.
          response
              .setCreated(cancelled.watchId() == NO_WATCH_ID)
              .setCanceled(true)
              .setCancelReason(cancelled.reason())
              .build();
      case Notice.Events events ->
          response.addAllEvents(events.events()).setFragment(events.fragment()).build();
      case Notice.Progress _ -> response.build();
    };
  }
}
