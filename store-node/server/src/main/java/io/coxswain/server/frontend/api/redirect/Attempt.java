package io.coxswain.server.frontend.api.redirect;

import io.coxswain.server.limits.memory.CallOrigin;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Identifies one attempt at a request. Equal attempts are probably retries of the same request.
///
/// @param source the connection, or the client's host if the client retries on a new connection
/// @param requestHash the hash of the request, or 0 if a retry may carry a different request
/// @param deadlineSlot a Go client's deadline in units of 500 ms, or 0. A retry keeps its deadline,
///     whereas an application that repeats a request sets a new one.
record Attempt(
    ClientKind client,
    CallKind kind,
    boolean requiresLeader,
    String source,
    int requestHash,
    long deadlineSlot) {
  private static final long SLOT_NANOS = Duration.ofMillis(500).toNanos();

  /// The properties of a call that are known from its headers.
  record Call(
      ClientKind client,
      CallKind kind,
      boolean requiresLeader,
      CallOrigin origin,
      @Nullable Deadline deadline) {
    Attempt toAttempt(@Nullable Object request, long nowNanos) {
      String address = origin.address();
      String source =
          client == ClientKind.PATRONI
              ? address.substring(0, address.lastIndexOf(':') + 1)
              : origin.connection().toString();
      // Do not hash a keep-alive request, because a reopened stream may start with a different
      // lease.
      int hash = kind == CallKind.KEEP_ALIVE ? 0 : Objects.hashCode(request);
      long slot =
          client == ClientKind.GO && deadline != null
              ? (nowNanos + deadline.timeRemaining(TimeUnit.NANOSECONDS)) / SLOT_NANOS
              : 0;
      return new Attempt(client, kind.refineByRequest(request), requiresLeader, source, hash, slot);
    }
  }

  boolean hasDeadline() {
    return deadlineSlot != 0;
  }

  /// Returns the key of a login on this attempt's connection, whatever its credentials. The Go
  /// client logs in before it reopens a rejected stream, and this key links the login to that
  /// stream.
  Attempt toLoginKey() {
    return new Attempt(client, CallKind.LOGIN, requiresLeader, source, 0, 0);
  }
}
