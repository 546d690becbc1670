package io.coxswain.server.frontend.api;

import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.LeaseKeepAliveResponse;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.response.ChunkedResponses;
import io.coxswain.server.frontend.api.response.Headers;
import io.coxswain.server.frontend.api.response.Replies;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.statemachine.contract.Faults;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Serves one `LeaseKeepAlive` stream. Called only on the client's event loop.
///
/// Responses are in request order, as in etcd, unless a renewal is overdue. The renewal of a lease
/// that was just granted or revoked waits for the leader's disk, and the client's other leases must
/// not expire behind it. The responses for one lease always stay in order.
///
/// etcd's clients renew all their leases on one stream, and each renewal takes a round trip to a
/// quorum. Renewals therefore run concurrently: in sequence, fifty leases at a round trip of 400 ms
/// would take 20 s. A stream always has a slot for one renewal, and borrows more slots from a pool
/// that all streams share. The pool bounds the memory held by clients that do not read their
/// responses.
final class KeepAliveStream implements StreamObserver<LeaseKeepAliveRequest> {

  static final int BORROWED_MAX = 1024;

  /// After a renewal has waited this long, the responses for other leases may overtake it. This is
  /// checked at the stream's next request or result, and clients repeat an unanswered renewal.
  static final long OVERDUE_NANOS = 400_000_000L;

  private final RenewalPool pool;
  private final Clock clock;
  private final Holder holder = ChunkedResponses.current().origin().holder();

  private final LongFunction<CompletableFuture<Long>> renew;
  private final Access access;
  private final CallerIdentity caller = CallerIdentity.current();
  private final Headers headers;
  private final Replies replies;
  private final ServerCallStreamObserver<LeaseKeepAliveResponse> client;

  /// Whether a message has been requested from gRPC and has not arrived yet.
  private boolean requested;

  /// Renewals whose response has not been sent, oldest first.
  private final ArrayDeque<Renewal> renewals = new ArrayDeque<>();

  private int borrowed;
  private boolean clientDone;
  private boolean closed;

  private record Renewal(
      long leaseId, long receivedNanos, ResponseHeader header, CompletableFuture<Long> seconds) {}

  /// @param pool the renewal slots that all streams of this member share
  /// @param renew renews the lease with the given ID, and returns its TTL
  KeepAliveStream(
      RenewalPool pool,
      Clock clock,
      LongFunction<CompletableFuture<Long>> renew,
      Access access,
      Headers headers,
      Replies replies,
      ServerCallStreamObserver<LeaseKeepAliveResponse> client) {
    this.pool = pool;
    this.clock = clock;
    this.renew = renew;
    this.access = access;
    this.headers = headers;
    this.replies = replies;
    this.client = client;
    client.disableAutoRequest();
    client.setOnReadyThreshold(1);
    client.setOnReadyHandler(this::sendResponsesAndRequestNext);
    client.setOnCancelHandler(this::close);
    client.setOnCloseHandler(this::close);
    sendResponsesAndRequestNext();
  }

  @Override
  public void onNext(LeaseKeepAliveRequest request) {
    requested = false;
    if (closed) {
      return;
    }
    // Build the header before renewing, so that the response cannot carry a revision at which the
    // lease is already revoked (etcd lease.go).
    ResponseHeader header = headers.atCurrentRevision();
    // Copy only the ID, so that a waiting renewal does not retain the request's unknown protobuf
    // fields, which can be large.
    LeaseKeepAliveRequest known = LeaseKeepAliveRequest.newBuilder().setID(request.getID()).build();
    CompletableFuture<Long> seconds =
        RequestFailed.catchRejection(
            () -> access.runIfAuthorized(caller, known, () -> renew.apply(known.getID())));
    renewals.add(new Renewal(request.getID(), clock.nanoTime(), header, seconds));
    if (!seconds.isDone()) {
      replies.whenCompleteOnLoop(seconds, (_, _) -> sendResponsesAndRequestNext());
    }
    sendResponsesAndRequestNext();
  }

  @Override
  public void onError(Throwable failure) {
    close();
  }

  @Override
  public void onCompleted() {
    clientDone = true;
    sendResponsesAndRequestNext();
  }

  private void sendResponsesAndRequestNext() {
    for (Renewal next = removeNextToSend(); next != null; next = removeNextToSend()) {
      respond(next);
    }
    if (closed) {
      return;
    }
    if (clientDone && renewals.isEmpty()) {
      close();
      client.onCompleted();
    } else if (client.isReady()) {
      requestNext();
    }
  }

  /// Removes the oldest completed renewal that only overdue renewals of other leases precede.
  private @Nullable Renewal removeNextToSend() {
    Set<Long> overdueLeases = new HashSet<>();
    for (Iterator<Renewal> each = renewals.iterator(); each.hasNext(); ) {
      Renewal renewal = each.next();
      if (overdueLeases.contains(renewal.leaseId())) {
        continue;
      }
      if (renewal.seconds().isDone()) {
        each.remove();
        return renewal;
      }
      if (clock.nanoTime() - renewal.receivedNanos() < OVERDUE_NANOS) {
        break;
      }
      overdueLeases.add(renewal.leaseId());
    }
    return null;
  }

  private void respond(Renewal renewal) {
    if (renewal.seconds().isCompletedExceptionally()) {
      close();
      client.onError(Faults.toStatus(renewal.seconds().exceptionNow()).asRuntimeException());
      return;
    }
    client.onNext(
        LeaseKeepAliveResponse.newBuilder()
            .setHeader(renewal.header())
            .setID(renewal.leaseId())
            .setTTL(renewal.seconds().resultNow())
            .build());
  }

  /// Returns unused slots to the pool, and asks gRPC for the client's next keep-alive request if
  /// there is a slot for it. Called when the client has read all responses.
  private void requestNext() {
    int needed = renewals.size();
    if (borrowed > needed) {
      pool.releaseSlotsAbove(holder, this, needed);
      borrowed = needed;
    } else if (!requested
        && borrowed < needed
        && borrowed < BORROWED_MAX
        && pool.tryBorrowSlot(holder, this, borrowed + 1)) {
      borrowed++;
    }
    if (!requested && borrowed == needed) {
      requested = true;
      client.request(1);
    }
  }

  private void close() {
    closed = true;
    renewals.clear();
    pool.releaseSlotsAbove(holder, this, 0);
    borrowed = 0;
  }
}
