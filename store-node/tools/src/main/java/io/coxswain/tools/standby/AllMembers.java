package io.coxswain.tools.standby;

import io.coxswain.client.Connection;
import io.coxswain.client.Endpoints;
import io.coxswain.client.MemberCall;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends a read to all members of a cluster in parallel. Not thread-safe.
final class AllMembers implements AutoCloseable {
  /// Channels are reused for this many calls, because each new channel costs a login. They are then
  /// reopened to discover new members and to test the current credentials.
  private static final int CALLS_PER_CHANNEL = 30;

  private final Endpoints endpoints;
  private List<ManagedChannel> channels = List.of();
  private int callsLeft;

  AllMembers(Endpoints endpoints) {
    this.endpoints = endpoints;
  }

  /// Returns the responses, or throws the first member's failure if there is none.
  <T> List<T> call(MemberCall<T> read) throws IOException {
    List<Future<T>> calls;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      calls = prepareMemberCalls(read).stream().map(threads::submit).toList();
    }
    List<T> responses =
        calls.stream()
            .filter(call -> call.state() == Future.State.SUCCESS)
            .map(Future::resultNow)
            .toList();
    if (responses.size() < calls.size()) {
      close();
    }
    return responses.isEmpty() ? List.of(Connection.await(calls.getFirst())) : responses;
  }

  /// Returns the first response, or empty if none arrives in time. The timeout includes the name
  /// resolution and the login.
  static <T> Optional<T> firstResponse(Endpoints endpoints, MemberCall<T> read, Duration timeout)
      throws IOException {
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      Future<T> first =
          threads.submit(() -> {
            try (AllMembers members = new AllMembers(endpoints)) {
              return threads.invokeAny(members.prepareMemberCalls(read));
            }
          });
      return Optional.of(first.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the command was interrupted");
    } finally {
      threads.shutdownNow();
    }
  }

  private <T> List<Callable<T>> prepareMemberCalls(MemberCall<T> read) throws IOException {
    if (callsLeft == 0) {
      close();
      channels = endpoints.connect();
      callsLeft = CALLS_PER_CHANNEL;
    }
    callsLeft--;
    return channels.stream().<Callable<T>>map(member -> () -> read.execute(member)).toList();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    callsLeft = 0;
  }
}
