package io.coxswain.trials.workload;

import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.harness.MemberProcess;
import io.coxswain.history.kv.Event;
import io.coxswain.history.watch.KeyRange;
import io.coxswain.trials.TrialFailed;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// Everything that ever happened in a store, as one watch tells it.
public final class Events {
  private static final long SECONDS_MAX = 120;

  private Events() {}

  /// The events from one revision to another, both included; both must exist.
  ///
  /// @throws StatusRuntimeException if the member is unavailable. A sick member ends its watches.
  /// @throws TrialFailed if the watch ends early for another reason
  public static List<Event> between(MemberProcess member, long from, long through) {
    if (from > through) {
      return List.of();
    }
    ManagedChannel channel = member.connect();
    try {
      Collector collector = new Collector(through);
      StreamObserver<WatchRequest> asking = WatchGrpc.newStub(channel).watch(collector);
      asking.onNext(
          Translation.watch(io.coxswain.history.watch.WatchRequest.from(KeyRange.all(), from)));
      return collector.all.orTimeout(SECONDS_MAX, TimeUnit.SECONDS).join();
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof StatusRuntimeException ended
          && ended.getStatus().getCode() == Status.Code.UNAVAILABLE) {
        throw ended;
      }
      throw new TrialFailed(
          "%s did not send the events from revision %d to %d: %s"
              .formatted(member.name(), from, through, failure.getCause()),
          failure);
    } finally {
      channel.shutdownNow();
    }
  }

  private static final class Collector implements StreamObserver<WatchResponse> {
    private final long through;
    private final List<Event> soFar = new ArrayList<>();
    private final CompletableFuture<List<Event>> all = new CompletableFuture<>();

    Collector(long through) {
      this.through = through;
    }

    @Override
    public void onNext(WatchResponse answer) {
      answer.getEventsList().forEach(event -> soFar.add(Translation.event(event)));
      if (!soFar.isEmpty() && soFar.getLast().revision() >= through) {
        // The last answer may go beyond, where there is load.
        all.complete(soFar.stream().filter(event -> event.revision() <= through).toList());
      }
    }

    @Override
    public void onError(Throwable failure) {
      all.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      all.completeExceptionally(new IllegalStateException("the watch was ended by the member"));
    }
  }
}
