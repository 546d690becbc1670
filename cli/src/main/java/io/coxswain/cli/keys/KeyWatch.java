package io.coxswain.cli.keys;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchProgressRequest;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.client.Failures;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// A watch that resumes on any member after a failure, without losing or repeating an event.
public final class KeyWatch {
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final long PROGRESS_SECONDS = 5;

  private final KeyClient client;
  private final KeySpan span;
  private final Consumer<List<Event>> events;
  private final Consumer<String> notices;
  private long nextRevision;
  private boolean everCreated;
  private boolean connected;

  /// @param notices receives a message whenever the watch starts or is interrupted
  public KeyWatch(
      KeyClient client, KeySpan span, Consumer<List<Event>> events, Consumer<String> notices) {
    this.client = client;
    this.span = span;
    this.events = events;
    this.notices = notices;
  }

  /// Watches until the watch cannot continue, and then throws.
  ///
  /// @param startRevision the first revision to report, or 0 for the next change
  public void run(long startRevision) throws InterruptedException {
    nextRevision = startRevision;
    while (true) {
      StatusRuntimeException failure = watchOneMember();
      if (!everCreated || !isResumable(failure)) {
        throw failure;
      }
      if (connected) {
        notices.accept(
            "The watch was interrupted (%s). Reconnecting.".formatted(KeyClient.explain(failure)));
      }
      connected = false;
      client.disconnect();
      Thread.sleep(RETRY_PAUSE);
    }
  }

  private static boolean isResumable(StatusRuntimeException failure) {
    return switch (failure.getStatus().getCode()) {
      // A member that shuts down, or a proxy that resets the stream, causes these codes.
      case CANCELLED, INTERNAL, UNKNOWN -> true;
      default -> Failures.isTransient(failure);
    };
  }

  /// Returns the failure that ended the stream.
  private StatusRuntimeException watchOneMember() throws InterruptedException {
    // With this header, a member that loses its leader ends the stream instead of going silent.
    Metadata requireLeader = new Metadata();
    requireLeader.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    try {
      BlockingClientCall<WatchRequest, WatchResponse> stream =
          ClientCalls.blockingBidiStreamingCall(
              ClientInterceptors.intercept(
                  client.channel(), MetadataUtils.newAttachHeadersInterceptor(requireLeader)),
              WatchGrpc.getWatchMethod(),
              CallOptions.DEFAULT);
      stream.write(
          WatchRequest.newBuilder()
              .setCreateRequest(
                  WatchCreateRequest.newBuilder()
                      .setKey(span.key())
                      .setRangeEnd(span.rangeEnd())
                      .setStartRevision(nextRevision))
              .build());
      while (true) {
        try {
          WatchResponse response = stream.read(PROGRESS_SECONDS, TimeUnit.SECONDS);
          if (response == null) {
            return Status.UNAVAILABLE
                .withDescription("the member closed the stream")
                .asRuntimeException();
          }
          handle(response);
        } catch (TimeoutException idle) {
          // Request a progress notification to keep the resume revision current. Otherwise a watch
          // on idle keys could not resume after a compaction.
          stream.write(
              WatchRequest.newBuilder()
                  .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                  .build());
        }
      }
    } catch (StatusException | StatusRuntimeException failed) {
      return Status.fromThrowable(failed).asRuntimeException();
    }
  }

  private void handle(WatchResponse response) {
    if (response.getCompactRevision() != 0) {
      throw new UserError(
          "the watch needs revision %d, but the history before revision %d has been compacted, so"
              + " changes may be missing. Read the keys again, and start a new watch.",
          nextRevision, response.getCompactRevision());
    }
    if (response.getCanceled()) {
      if (response.getCancelReason().endsWith(WireError.PERMISSION_DENIED.text())) {
        throw WireError.PERMISSION_DENIED.asException();
      }
      throw new UserError("the member cancelled the watch: %s", response.getCancelReason());
    }
    long afterHeader = response.getHeader().getRevision() + 1;
    if (response.getCreated()) {
      client.requireSameCluster(response.getHeader().getClusterId());
      nextRevision = nextRevision == 0 ? afterHeader : nextRevision;
      everCreated = true;
      connected = true;
      notices.accept("Watching from revision " + nextRevision + ".");
    } else if (response.getEventsCount() == 0) {
      nextRevision = Math.max(nextRevision, afterHeader);
    } else {
      events.accept(response.getEventsList());
      nextRevision = response.getEventsList().getLast().getKv().getModRevision() + 1;
    }
  }
}
