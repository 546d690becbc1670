package io.coxswain.server.frontend.api.redirect;

import com.google.common.collect.Comparators;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.statemachine.contract.MemberFacts;
import java.time.Duration;

/// Decides which calls a sick member rejects, so that their clients retry on another member. A
/// client that keeps retrying here evidently has no healthy endpoint, and is served as far as
/// possible. Thread-safe.
final class RedirectPolicy {
  /// The delay before a Go client's call is rejected. It spreads the client's 100 attempts over
  /// more than a request timeout, and keeps `KeepAliveOnce` from retrying in a tight loop.
  static final Duration DELAY = Duration.ofMillis(70);

  /// The longest delay before a retried read is rejected. The delay grows with the retries, so that
  /// the client's attempts outlast a quorum loss of several minutes.
  private static final Duration READ_DELAY_MAX = Duration.ofSeconds(2);

  /// A client that has retried a call for this long is assumed to have no healthy endpoint.
  private static final Duration REDIRECT_TIMEOUT = Duration.ofSeconds(3);

  /// Replaces [#REDIRECT_TIMEOUT] for Go clients while the cluster has a working leader. The longer
  /// timeout lets a client that connects through a Kubernetes Service get a new connection.
  private static final Duration REDIRECT_TIMEOUT_WITH_LEADER = Duration.ofSeconds(10);

  /// The number of other sick members that a Go client may try before it retries on this member.
  /// Each of them delays the retry, so a rejection is remembered for that many delays.
  private static final int OTHER_MEMBERS = 5;

  private static final Duration GO_RETRY = Duration.ofSeconds(1);
  private static final Duration STREAM_RETRY = Duration.ofSeconds(3);
  private static final Duration LOGIN_AFTER_WATCH = Duration.ofSeconds(30);

  /// How long a stream is served after its client has retried on this member. After that the stream
  /// is closed, because other members may have recovered.
  private static final Duration READMITTED_WATCH = Duration.ofSeconds(5);

  /// How long a running call that may still succeed can wait before it is redirected.
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final MemberFacts facts;
  private final RecoveryWindow recovery;
  private final RejectedAttempts retries = new RejectedAttempts();
  private final ExpectedRetries singleRetries = new ExpectedRetries();

  /// The decision about a new call.
  sealed interface Verdict {
    /// Serve the call.
    ///
    /// @param readmitted whether the call is the retry of one that this member rejected
    record Serve(boolean readmitted) implements Verdict {}

    /// Reject the call if the member is still sick after the delay.
    record Reject(Duration delay) implements Verdict {}

    record NoLeader() implements Verdict {}
  }

  RedirectPolicy(MemberFacts facts, long nowNanos) {
    this.facts = facts;
    this.recovery = new RecoveryWindow(facts, nowNanos);
  }

  void tick(long nowNanos) {
    recovery.updateFromHealth(nowNanos);
  }

  boolean isSick() {
    return facts.health().getSickness() != Sickness.NONE;
  }

  /// Whether a rejection can lead this client to a member that serves the call.
  boolean canRedirect(ClientKind client, CallKind kind, boolean requiresLeader, long nowNanos) {
    boolean quorumDown = facts.health().getQuorumRefuses();
    // If a quorum of members refuses connections, the cluster probably has no leader, so let a call
    // that requires one fail with "no leader". Still redirect watches and logins. That error ends a
    // Go client's watch permanently, and the refusals may come only from a firewall.
    if (quorumDown && requiresLeader && kind != CallKind.LOGIN && kind != CallKind.WATCH) {
      return false;
    }
    return switch (client) {
      case GO -> true;
      // A Java client retries only once, so a needless rejection can fail the application's
      // request. Do not reject while this member is expected to recover soon.
      case JAVA -> !recovery.isOpen(nowNanos);
      // Patroni reopens a rejected watch on the same member. Its watch moves only after another
      // request has switched endpoints.
      case PATRONI -> kind != CallKind.WATCH;
      case OTHER -> false;
    };
  }

  Verdict decideNewCall(Attempt attempt, long nowNanos) {
    if (!isSick()
        || attempt.kind() == CallKind.LOCAL_READ
        || !canRedirect(attempt.client(), attempt.kind(), attempt.requiresLeader(), nowNanos)) {
      return new Verdict.Serve(false);
    }
    if (attempt.client() != ClientKind.GO
        && singleRetries.tryConsumeExpectedRetry(attempt, nowNanos)) {
      return new Verdict.Serve(true);
    }
    // Serve calls that can be forwarded to the leader, such as lease renewals. Reject them for
    // Patroni anyway, because a rejected renewal is the only one of its regular requests that makes
    // it switch endpoints.
    if (canForwardToLeader(attempt.kind()) && attempt.client() != ClientKind.PATRONI) {
      return new Verdict.Serve(false);
    }
    if (attempt.client() == ClientKind.GO) {
      return decideNewGoClientCall(attempt, nowNanos);
    }
    if (attempt.kind() == CallKind.WATCH) {
      // jetcd reopens a watch even after gRPC's single retry was refused, so track how long it has
      // been trying.
      retries.recordRejection(attempt, STREAM_RETRY, nowNanos);
      if (retries
              .timeSinceFirstRejection(attempt, nowNanos)
              .orElse(Duration.ZERO)
              .compareTo(REDIRECT_TIMEOUT)
          >= 0) {
        return new Verdict.Serve(true);
      }
    }
    return new Verdict.Reject(Duration.ZERO);
  }

  private Verdict decideNewGoClientCall(Attempt attempt, long nowNanos) {
    CallKind kind = attempt.kind();
    boolean leaderWorks = facts.health().getLeaderWorks();
    Duration age = retries.timeSinceFirstRejection(attempt, nowNanos).orElse(Duration.ZERO);
    boolean redirectTimedOut =
        age.compareTo(leaderWorks ? REDIRECT_TIMEOUT_WITH_LEADER : REDIRECT_TIMEOUT) >= 0;
    // Lengthen the delay only if the request has a deadline or the quorum is down. Without a
    // deadline, a client that polls with equal requests cannot be told from one that retries a
    // single request.
    boolean mayBackOff = attempt.hasDeadline() || facts.health().getQuorumRefuses();
    Duration delay =
        redirectTimedOut && mayBackOff && kind == CallKind.READ && !leaderWorks
            ? Comparators.min(age.dividedBy(8), READ_DELAY_MAX)
            : DELAY;
    Duration retry = kind == CallKind.KEEP_ALIVE ? STREAM_RETRY : GO_RETRY;
    retries.recordRejection(attempt, retry.plus(delay.multipliedBy(OTHER_MEMBERS)), nowNanos);

    boolean noLeader = redirectTimedOut && attempt.requiresLeader() && facts.leaderId() == 0;
    if (kind == CallKind.LOGIN) {
      // If a watch on this connection was rejected, fail the login with "no leader". The watch
      // itself can never get that error, because a Go client reopens a watch only after a
      // successful login.
      return noLeader && retries.timeSinceFirstRejection(attempt.toLoginKey(), nowNanos).isPresent()
          ? new Verdict.NoLeader()
          : new Verdict.Reject(delay);
    }
    if (noLeader && kind == CallKind.WRITE) {
      // The client does not retry after "no leader", so the next equal write is a new request.
      retries.forget(attempt);
    }
    return noLeader || (redirectTimedOut && kind == CallKind.WATCH)
        ? new Verdict.Serve(true)
        : new Verdict.Reject(delay);
  }

  /// Whether to abort a running call. The caller checks that aborting it is safe.
  ///
  /// @param waited how long the call has waited while the member was sick
  /// @param draining whether the call's connection is being closed
  boolean shouldAbortCall(
      Attempt.Call call,
      CallKind kind,
      boolean isRetry,
      Duration waited,
      boolean draining,
      long nowNanos) {
    boolean graceOver = waited.compareTo(GRACE) >= 0;
    if (canForwardToLeader(kind) && !graceOver) {
      return false;
    }
    if (draining) {
      return true;
    }
    if (!canRedirect(call.client(), kind, call.requiresLeader(), nowNanos)) {
      return false;
    }
    if (isRetry) {
      return kind.isStream() && waited.compareTo(READMITTED_WATCH) >= 0;
    }
    return graceOver || call.client() != ClientKind.JAVA || kind != CallKind.WATCH;
  }

  /// Records that a call was rejected or aborted, so that its retry can be recognized.
  ///
  /// @param retriedAtOnce whether the client's transport retries the call immediately
  void onRejected(Attempt attempt, boolean retriedAtOnce, long nowNanos) {
    if (attempt.client() == ClientKind.GO) {
      if (attempt.kind() == CallKind.WATCH && attempt.requiresLeader()) {
        retries.recordRejection(attempt.toLoginKey(), LOGIN_AFTER_WATCH, nowNanos);
      }
    } else if (retriedAtOnce) {
      singleRetries.onRejected(attempt, nowNanos);
    }
  }

  void onRecovered() {
    retries.clear();
    singleRetries.clear();
  }

  /// Whether this member can forward the call to the leader. A member with a hung disk can still
  /// renew leases that way, which a client with only one endpoint depends on.
  private boolean canForwardToLeader(CallKind kind) {
    Sickness sickness = facts.health().getSickness();
    return kind.isForwardedToLeader()
        && facts.leaderId() != 0
        && sickness != Sickness.ISOLATED
        && sickness != Sickness.LEADER_UNREACHABLE;
  }
}
