package io.coxswain.server.frontend.api.redirect;

import io.coxswain.server.limits.memory.CallOrigin;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One attempt at a request. Equal attempts are probably retries of the same request.
///
/// @param source the connection, or the host of a client that reconnects
/// @param requestHash 0 if the request does not identify the attempt
/// @param deadlineSlot retries keep their deadline, whereas an application that repeats a request sets a new one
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
    Attempt attempt(@Nullable Object request, long nowNanos) {
      String address = origin.address();
      String source =
          client == ClientKind.PATRONI
              ? address.substring(0, address.lastIndexOf(':') + 1)
              : origin.connection().toString();
      // A reopened keep-alive stream starts with any of its leases.
      int hash = kind == CallKind.KEEP_ALIVE ? 0 : Objects.hashCode(request);
      long slot =
          client == ClientKind.GO && deadline != null
              ? (nowNanos + deadline.timeRemaining(TimeUnit.NANOSECONDS)) / SLOT_NANOS
              : 0;
      return new Attempt(client, kind.with(request), requiresLeader, source, hash, slot);
    }
  }

  boolean hasDeadline() {
    return deadlineSlot != 0;
  }

  /// The login that the Go client sends before it opens this stream again.
  Attempt anyLogin() {
    return new Attempt(client, CallKind.LOGIN, requiresLeader, source, 0, 0);
  }
}
