package io.coxswain.client;

import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.SnapshotResponse;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// A connection to one member of a cluster. After a failed call it moves to the next member. Only
/// `close` is thread-safe.
public final class Connection implements AutoCloseable {
  private final String name;
  private final Endpoints endpoints;
  private volatile @Nullable ManagedChannel channel;
  private int nextIndex;
  private int addressCount = 1;

  /// Calls that go to the same member.
  public interface Calls<T> {
    T on(Channel member) throws IOException;
  }

  /// @param name identifies the cluster in error messages
  public Connection(String name, Endpoints endpoints) {
    this.name = name;
    this.endpoints = endpoints;
  }

  public <T> T call(Calls<T> calls) throws IOException {
    try {
      ManagedChannel member = channel;
      if (member == null) {
        List<ManagedChannel> all = endpoints.connect();
        addressCount = all.size();
        member = all.remove(Math.floorMod(nextIndex++, addressCount));
        all.forEach(ManagedChannel::shutdownNow);
        channel = member;
      }
      return calls.on(member);
    } catch (StatusRuntimeException failed) {
      close();
      throw new IOException(name + ": " + Failures.describe(failed), failed);
    }
  }

  /// Repeats a failed call at each other member, and throws the last failure. The call must be safe to repeat.
  public <T> T callAnyMember(Calls<T> calls) throws IOException {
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

  /// How many addresses the URLs resolved to when the latest connection was made.
  public int addressCount() {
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
    Iterator<SnapshotResponse> blobs =
        MaintenanceGrpc.newBlockingStub(member).snapshot(SnapshotRequest.getDefaultInstance());
    while (blobs.hasNext()) {
      blobs.next().getBlob().writeTo(file);
    }
  }

  /// Closes the current channel. It may be called from any thread.
  @Override
  public void close() {
    Optional.ofNullable(channel).ifPresent(ManagedChannel::shutdownNow);
    channel = null;
  }
}
