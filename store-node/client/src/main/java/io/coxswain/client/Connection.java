package io.coxswain.client;

import com.google.common.util.concurrent.Uninterruptibles;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.SnapshotResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// A connection to one member of a cluster. After a failed call it moves to the next member. Only
/// `channel` and `close` are thread-safe.
public final class Connection implements AutoCloseable {
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final int ATTEMPTS = 8;

  /// A member whose disk hangs keeps its connection alive, but sends nothing. The limit is long
  /// because a member reads its whole state before it sends the first byte.
  private static final Duration SNAPSHOT_SILENCE_MAX = Duration.ofMinutes(30);

  private final String name;
  private final Endpoints endpoints;
  private volatile @Nullable ManagedChannel channel;
  private int nextIndex;
  private int addressCount = 1;

  /// @param name identifies the cluster in error messages
  public Connection(String name, Endpoints endpoints) {
    this.name = name;
    this.endpoints = endpoints;
  }

  /// The channel to the current member. If there is none, it opens one to the next member.
  public synchronized Channel channel() throws IOException {
    ManagedChannel member = channel;
    if (member == null) {
      List<ManagedChannel> all = endpoints.connect();
      addressCount = all.size();
      member = all.remove(Math.floorMod(nextIndex++, addressCount));
      all.forEach(ManagedChannel::shutdownNow);
      channel = member;
    }
    return member;
  }

  /// Calls the current member once, without retries, so the call need not be idempotent.
  public <T> T call(MemberCall<T> calls) throws IOException {
    try {
      return calls.execute(channel());
    } catch (StatusRuntimeException failed) {
      close();
      throw new IOException(name + ": " + Failures.describe(failed), failed);
    }
  }

  /// Repeats a failed call at each other member, and throws the last failure. The call must be safe to repeat.
  public <T> T callAnyMember(MemberCall<T> calls) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return call(calls);
      } catch (IOException failed) {
        if (attempt >= addressCount) {
          throw failed;
        }
      }
    }
  }

  /// Repeats a call at the next member after a transient failure. The call must be safe to repeat.
  public <T> T callWithRetries(MemberCall<T> calls) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return call(calls);
      } catch (IOException failed) {
        if (!Failures.isTransient(failed) || attempt == ATTEMPTS) {
          throw failed;
        }
        Uninterruptibles.sleepUninterruptibly(RETRY_PAUSE);
      }
    }
  }

  /// Sends a read to the current member. Returns empty if no member is connected or the RPC fails.
  <T> Optional<T> tryCurrentMember(MemberCall<T> read) throws IOException {
    Channel member = channel;
    return member == null ? Optional.empty() : read.emptyOnError(_ -> true).execute(member);
  }

  /// Sends a read to all members in parallel, and keeps the connection to the member whose response
  /// has the lowest rank. Rank 0 ends the search, so that an unresponsive member does not delay it.
  ///
  /// @throws StatusRuntimeException the first member's failure, if none responds
  @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
  <T> T selectMember(MemberCall<T> read, ToIntFunction<T> rank) throws IOException {
    close();
    List<ManagedChannel> members = endpoints.connect();
    try {
      BlockingQueue<Future<T>> finished = new LinkedBlockingQueue<>();
      var calls = new ExecutorCompletionService<T>(Thread::startVirtualThread, finished);
      List<Future<T>> all =
          members.stream().map(one -> calls.submit(() -> read.execute(one))).toList();
      Future<T> best = all.getFirst();
      int bestRank = Integer.MAX_VALUE;
      for (int i = 0; i < all.size() && bestRank > 0; i++) {
        Future<T> next = Uninterruptibles.takeUninterruptibly(finished);
        if (next.state() == Future.State.SUCCESS && rank.applyAsInt(next.resultNow()) < bestRank) {
          best = next;
          bestRank = rank.applyAsInt(next.resultNow());
        }
      }
      T response = await(best);
      channel = members.remove(all.indexOf(best));
      return response;
    } finally {
      members.forEach(ManagedChannel::shutdownNow);
    }
  }

  /// How many addresses the URLs resolved to when the latest connection was made.
  int addressCount() {
    return addressCount;
  }

  /// Waits for an asynchronous call, and throws its failure as a blocking stub would.
  public static <T> T await(Future<T> call) throws IOException {
    try {
      return call.get();
    } catch (ExecutionException failed) {
      throw Status.fromThrowable(failed).asRuntimeException();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for a response", stopped);
    }
  }

  /// Streams a snapshot to `file`, like `etcdctl snapshot save`.
  public static void saveSnapshot(Channel member, OutputStream file) throws IOException {
    saveSnapshot(member, file, SNAPSHOT_SILENCE_MAX);
  }

  static void saveSnapshot(Channel member, OutputStream file, Duration silenceMax)
      throws IOException {
    BlockingClientCall<?, SnapshotResponse> call =
        ClientCalls.blockingV2ServerStreamingCall(
            member,
            MaintenanceGrpc.getSnapshotMethod(),
            CallOptions.DEFAULT,
            SnapshotRequest.getDefaultInstance());
    try {
      SnapshotResponse next;
      while ((next = call.read(silenceMax.toNanos(), TimeUnit.NANOSECONDS)) != null) {
        next.getBlob().writeTo(file);
      }
    } catch (StatusException failed) {
      throw failed.getStatus().asRuntimeException(failed.getTrailers());
    } catch (TimeoutException _) {
      throw Status.DEADLINE_EXCEEDED
          .withDescription("the member has stopped sending its snapshot; check its disk")
          .asRuntimeException();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").withCause(stopped).asRuntimeException();
    } finally {
      call.cancel("the download has ended", null);
    }
  }

  /// Closes the current channel. It may be called from any thread.
  @Override
  public void close() {
    Optional.ofNullable(channel).ifPresent(ManagedChannel::shutdownNow);
    channel = null;
  }
}
