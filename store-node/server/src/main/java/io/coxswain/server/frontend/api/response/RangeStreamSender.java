package io.coxswain.server.frontend.api.response;

import com.google.protobuf.CodedOutputStream;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.RangeStreamResponse;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.statemachine.contract.Faults;
import io.coxswain.server.statemachine.txn.RangeTranslation;
import io.coxswain.server.storage.mvcc.KvReads;
import io.coxswain.server.storage.mvcc.RangeScan;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Serves a `RangeStream` call in chunks, all read at one revision. The next chunk is built only
/// when the client has read the previous one and the [ResponseBudget] grants memory for it. Called
/// only on the client's event loop.
public final class RangeStreamSender {
  /// The target size of a chunk. Its last key-value pair may exceed it.
  static final int CHUNK_BYTES = 256 << 10;

  /// A sort that needs more memory than this reserves it from the [ResponseBudget].
  private static final int UNRESERVED_SORT_BYTES = 32 << 10;

  private final KvReads kv;
  private final RangeRequest request;
  private final Runnable authorize;
  private final LongFunction<ResponseHeader> header;
  private final ResponseBudget budget;
  private final Replies replies;
  private final ChunkedCall<?, ?> call;
  private final ServerCallStreamObserver<RangeStreamResponse> client;

  /// Null until the scan is prepared.
  private @Nullable RangeScan scan;

  /// The encoded size of the keys and values that remain to be read.
  private long bytesLeft;

  /// The memory for the current chunk, held until the client has read it.
  private ResponseBudget.@Nullable Grant grant;

  /// The memory reserved for a large sort, or 0. Such a call keeps one grant for the sort and its
  /// chunks until it ends, because calls that wait while they hold memory could deadlock.
  private long sortBytes;

  /// The size of the last chunk sent, or 0 before the first.
  private long lastBytes;

  private boolean waiting;
  private boolean done;

  /// @param request a validated request
  /// @param authorize throws if the caller may not read the range
  /// @param call the call that underlies `client`
  public RangeStreamSender(
      KvReads kv,
      RangeRequest request,
      Runnable authorize,
      LongFunction<ResponseHeader> header,
      ResponseBudget budget,
      Replies replies,
      ChunkedCall<?, ?> call,
      ServerCallStreamObserver<RangeStreamResponse> client) {
    this.kv = kv;
    this.request = request;
    this.authorize = authorize;
    this.header = header;
    this.budget = budget;
    this.replies = replies;
    this.call = call;
    this.client = client;
    client.setOnCancelHandler(() -> done = true);
    client.setOnReadyHandler(this::sendWhenReady);
  }

  /// Starts reading the range, or fails the call if `failure` is not null.
  public void startOrFail(@Nullable Throwable failure) {
    if (failure != null) {
      fail(failure);
      return;
    }
    call.whenEnded(this::onCallEnded);
    openScan();
  }

  /// Opens the scan. A request with a sort target is sorted as a whole, whereas etcd sorts each
  /// chunk.
  private void openScan() {
    boolean sorted = request.getSortTarget() != RangeRequest.SortTarget.KEY;
    long heldBytesMax = sorted ? Math.max(sortBytes, UNRESERVED_SORT_BYTES) : 0;
    try {
      authorize.run(); // Authorize first, because the scan's errors reveal which revisions exist.
      RangeScan begun = kv.scan(RangeTranslation.toQuery(request), heldBytesMax);
      call.whenEnded(begun::close);
      authorize.run(); // Authorize again, after the scan has fixed its revision.
      replies.whenCompleteOnLoop(
          SteppedScan.prepare(begun, backgroundSteps()),
          (found, failure) -> {
            // The only RequestFailed from SteppedScan says that the range is too large to sort.
            if (sorted && sortBytes == 0 && failure instanceof RequestFailed && !done) {
              sortInReservedMemory();
            } else {
              onScanPrepared(found, failure);
            }
          });
    } catch (RuntimeException unreadable) {
      fail(unreadable);
    }
  }

  private void sortInReservedMemory() {
    sortBytes = budget.sortBytesMax();
    CompletableFuture<ResponseBudget.Grant> reservation =
        budget.largeResponseQueue().reserve(sortBytes + CHUNK_BYTES, false, call);
    var _ = reservation.thenAccept(ResponseBudget.Grant::suspendStallTimeout);
    replies.whenCompleteOnLoop(
        reservation,
        (granted, refused) -> {
          if (granted == null) {
            fail(Objects.requireNonNull(refused));
          } else if (done) {
            granted.release();
          } else {
            grant = granted;
            openScan();
          }
        });
  }

  private Executor backgroundSteps() {
    return replies.loops().backgroundExecutor(call.origin().holder());
  }

  private void onScanPrepared(@Nullable RangeScan found, @Nullable Throwable failure) {
    if (found == null) {
      fail(Objects.requireNonNull(failure));
      return;
    }
    scan = found;
    bytesLeft = found.summary().messageBytes();
    sendWhenReady();
  }

  private void onCallEnded() {
    done = true;
    releaseChunkMemory();
  }

  private void releaseChunkMemory() {
    if (grant != null) {
      grant.release();
      grant = null;
    }
  }

  /// Reserves memory and sends the next chunk if the client is ready. Chunks after the first are
  /// built as background steps, so that a fast reader cannot monopolize the event loop.
  private void sendWhenReady() {
    if (scan != null && !done && !waiting && client.isReady()) {
      CompletableFuture<ResponseBudget.Grant> reservation = reserveChunk(scan);
      waiting = true;
      Executor steps = lastBytes == 0 && reservation.isDone() ? Runnable::run : backgroundSteps();
      var _ = reservation.thenAccept(ResponseBudget.Grant::suspendStallTimeout);
      var _ =
          reservation.whenCompleteAsync(
              (granted, refused) -> {
                if (granted != null) {
                  sendNext(granted);
                } else if (refused != null) {
                  fail(refused);
                }
                waiting = false;
                sendWhenReady();
              },
              steps);
    }
  }

  private CompletableFuture<ResponseBudget.Grant> reserveChunk(RangeScan from) {
    if (sortBytes > 0) {
      return CompletableFuture.completedFuture(Objects.requireNonNull(grant));
    }
    releaseChunkMemory();
    return budget
        .queueFor(from.summary().messageBytes())
        .reserve(Math.max(lastBytes, CHUNK_BYTES), lastBytes > 0, call);
  }

  private void sendNext(ResponseBudget.Grant granted) {
    if (done || scan == null) {
      granted.release();
      return;
    }
    grant = granted;
    try {
      RangeResponse.Builder chunk = nextChunk(scan);
      granted.resize(sortBytes + lastBytes);
      granted.recordProgress(lastBytes);
      if (bytesLeft == 0) {
        sendLast(chunk, scan.summary());
      } else {
        client.onNext(RangeStreamResponse.newBuilder().setRangeResponse(chunk).build());
      }
    } catch (RuntimeException failure) {
      fail(failure);
    }
  }

  private RangeResponse.Builder nextChunk(RangeScan from) {
    RangeResponse.Builder chunk = RangeResponse.newBuilder();
    long before = bytesLeft;
    while (bytesLeft > 0 && before - bytesLeft < CHUNK_BYTES) {
      KeyValue next =
          Objects.requireNonNull(from.next(), "the range has fewer keys than were counted");
      chunk.addKvs(next);
      bytesLeft -= CodedOutputStream.computeMessageSize(RangeResponse.KVS_FIELD_NUMBER, next);
    }
    lastBytes = before - bytesLeft;
    return chunk;
  }

  private void sendLast(RangeResponse.Builder chunk, RangeScan.Summary summary) {
    done = true;
    chunk
        .setHeader(header.apply(summary.revision()))
        .setMore(summary.more())
        .setCount(summary.count());
    client.onNext(RangeStreamResponse.newBuilder().setRangeResponse(chunk).build());
    client.onCompleted();
  }

  private void fail(Throwable failure) {
    if (!done) {
      done = true;
      client.onError(Faults.toStatus(failure).asRuntimeException());
    }
  }
}
