package io.coxswain.server.frontend.api.watch;

import static com.google.common.base.CaseFormat.UPPER_CAMEL;
import static com.google.common.base.CaseFormat.UPPER_UNDERSCORE;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchCreateRequest.FilterType;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.access.Access;
import io.coxswain.server.frontend.api.access.CallerIdentity;
import io.coxswain.server.frontend.api.redirect.Redirects;
import io.coxswain.server.statemachine.watch.WatchHub;
import io.coxswain.server.statemachine.watch.WatchStream;
import io.coxswain.server.statemachine.watch.WatchStream.WatchSpec;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/// Passes the requests of a watch stream to the watch hub. Called only on the client's event loop.
public final class WatchRequestHandler implements StreamObserver<WatchRequest> {
  private static final ByteString SMALLEST_KEY = ByteString.copyFrom(new byte[1]);

  private final Access access;
  private final CallerIdentity caller = CallerIdentity.current();
  private final int keyBytesMax;
  private final GrpcWatchOutlet outlet;
  private final WatchStream stream;
  private boolean closed;

  /// @param keyBytesMax the maximum combined size of a watcher's key and range end; a longer key
  ///     could never be stored
  public WatchRequestHandler(
      WatchHub hub,
      Access access,
      int keyBytesMax,
      GrpcWatchOutlet outlet,
      ServerCallStreamObserver<WatchResponse> client) {
    this.access = access;
    this.keyBytesMax = keyBytesMax;
    this.outlet = outlet;
    this.stream = hub.open(outlet);
    Redirects.onWatchOpened(stream);
    client.setOnReadyHandler(this::onReady);
    client.setOnCancelHandler(this::close);
    client.setOnCloseHandler(this::close);
  }

  @Override
  public void onNext(WatchRequest request) {
    if (closed) {
      return;
    }
    try {
      switch (request.getRequestUnionCase()) {
        case CREATE_REQUEST -> createWatcher(request.getCreateRequest());
        case CANCEL_REQUEST -> stream.cancel(request.getCancelRequest().getWatchId());
        case PROGRESS_REQUEST -> stream.requestProgress();
        // An unknown command does not end the stream: it may be a newer client's.
        case REQUESTUNION_NOT_SET -> {}
      }
    } catch (RuntimeException failure) {
      outlet.fail(failure);
      close();
    }
  }

  @Override
  public void onError(Throwable failure) {
    close();
  }

  /// Ignores the client's half-close. Its watchers continue until it cancels the call.
  @Override
  public void onCompleted() {}

  private void createWatcher(WatchCreateRequest request) {
    if (request.getStartRevision() < 0) {
      stream.reject(WireError.COMPACTED.text());
      return;
    }
    if ((long) request.getKey().size() + request.getRangeEnd().size() > keyBytesMax) {
      stream.reject(WireError.REQUEST_TOO_LARGE.text());
      return;
    }
    ByteString from = request.getKey().isEmpty() ? SMALLEST_KEY : request.getKey();
    try {
      access.requireAuthorized(caller, request.toBuilder().setKey(from).build());
    } catch (RequestFailed denied) {
      stream.reject(toGoErrorText(denied));
      return;
    }
    stream.create(
        request.getWatchId(),
        new WatchSpec(
            from,
            request.getRangeEnd(),
            request.getStartRevision(),
            request.getPrevKv(),
            request.getProgressNotify(),
            request.getFiltersList().contains(FilterType.NOPUT),
            request.getFiltersList().contains(FilterType.NODELETE),
            request.getFragment()));
  }

  /// Formats the error as Go prints a gRPC error, because clients match on that text.
  private static String toGoErrorText(RequestFailed denied) {
    String code = UPPER_UNDERSCORE.to(UPPER_CAMEL, denied.status().getCode().name());
    return "rpc error: code = " + code + " desc = " + denied.getMessage();
  }

  private void onReady() {
    if (outlet.onDrained() && !closed) {
      stream.onReady();
    }
  }

  private void close() {
    if (!closed) {
      closed = true;
      outlet.close();
      stream.close();
    }
  }
}
