package io.coxswain.server.frontend.api.redirect;

import com.google.common.collect.Comparators;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.statemachine.contract.MemberFacts;
import java.time.Duration;

/// Decides which calls a sick member rejects. A client that keeps coming back has no better member, and is served as far as possible.
/// Thread-safe.
final class RedirectPolicy {
  /// Spreads the Go client's 100 attempts over more than a request timeout, and keeps `KeepAliveOnce` from spinning.
  static final Duration DELAY = Duration.ofMillis(70);

  /// The delay of a repeated read grows to this, so that its attempts outlast a loss of quorum of minutes.
  private static final Duration READ_DELAY_MAX = Duration.ofSeconds(2);

  /// A client that repeats a call for this long has found no healthy member.
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /// The same if a leader works. It covers the time until a client behind a Service has a new connection.
  private static final Duration PATIENCE_WITH_LEADER = Duration.ofSeconds(10);

  /// A Go client may try this many other sick members before it returns.
  private static final int OTHER_MEMBERS = 5;

  private static final Duration GO_RETRY = Duration.ofSeconds(1);
  private static final Duration STREAM_RETRY = Duration.ofSeconds(3);
  private static final Duration LOGIN_AFTER_WATCH = Duration.ofSeconds(30);

  /// A watch that came back is ended again after this time, because other members may have recovered.
  private static final Duration READMITTED_WATCH = Duration.ofSeconds(5);

  /// How long a call that may still succeed is left alone.
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final MemberFacts facts;
  private final RecoveryWindow recovery;
  private final Retries retries = new Retries();
  private final SingleRetries singleRetries = new SingleRetries();

  /// The treatment of a new call.
  sealed interface Verdict {
    /// @param readmitted the client has come back after a rejection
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
    recovery.observe(nowNanos);
  }

  boolean isSick() {
    return facts.health().getSickness() != Sickness.NONE;
  }

  /// Whether a rejection can lead this client to a member that serves the call.
  boolean helps(ClientKind client, CallKind kind, boolean requiresLeader, long nowNanos) {
    boolean quorumDown = facts.health().getQuorumRefuses();
    // A firewall can refuse connections too, and "no leader" ends a Go watch permanently.
    if (quorumDown && requiresLeader && kind != CallKind.LOGIN && kind != CallKind.WATCH) {
      return false;
    }
    return switch (client) {
      case GO -> true;
      // Java retries at most once, so a needless rejection can reach the application.
      case JAVA -> !recovery.isOpen(nowNanos);
      // Patroni reopens a watch on the same member, and moves it when another request has moved.
      case PATRONI -> kind != CallKind.WATCH;
      case OTHER -> false;
    };
  }

  Verdict onArrival(Attempt attempt, long nowNanos) {
    if (!isSick()
        || attempt.kind() == CallKind.LOCAL_READ
        || !helps(attempt.client(), attempt.kind(), attempt.requiresLeader(), nowNanos)) {
      return new Verdict.Serve(false);
    }
    if (attempt.client() != ClientKind.GO && singleRetries.isRetry(attempt, nowNanos)) {
      return new Verdict.Serve(true);
    }
    // The renewal of its lease is the only regular request that can move Patroni.
    if (canForward(attempt.kind()) && attempt.client() != ClientKind.PATRONI) {
      return new Verdict.Serve(false);
    }
    if (attempt.client() == ClientKind.GO) {
      return onGoArrival(attempt, nowNanos);
    }
    if (attempt.kind() == CallKind.WATCH) {
      // jetcd reopens a watch that two members in a row have refused.
      retries.add(attempt, STREAM_RETRY, nowNanos);
      if (retries.age(attempt, nowNanos).orElse(Duration.ZERO).compareTo(PATIENCE) >= 0) {
        return new Verdict.Serve(true);
      }
    }
    return new Verdict.Reject(Duration.ZERO);
  }

  private Verdict onGoArrival(Attempt attempt, long nowNanos) {
    CallKind kind = attempt.kind();
    boolean leaderWorks = facts.health().getLeaderWorks();
    Duration age = retries.age(attempt, nowNanos).orElse(Duration.ZERO);
    boolean persistent = age.compareTo(leaderWorks ? PATIENCE_WITH_LEADER : PATIENCE) >= 0;
    // Without a deadline, an application that polls looks like one request that is retried.
    boolean stranded = attempt.hasDeadline() || facts.health().getQuorumRefuses();
    Duration delay =
        persistent && stranded && kind == CallKind.READ && !leaderWorks
            ? Comparators.min(age.dividedBy(8), READ_DELAY_MAX)
            : DELAY;
    Duration retry = kind == CallKind.KEEP_ALIVE ? STREAM_RETRY : GO_RETRY;
    retries.add(attempt, retry.plus(delay.multipliedBy(OTHER_MEMBERS)), nowNanos);

    boolean noLeader = persistent && attempt.requiresLeader() && facts.leaderId() == 0;
    if (kind == CallKind.LOGIN) {
      // A watch that cannot log in never reopens, so its login has to report the lost quorum.
      return noLeader && retries.age(attempt.anyLogin(), nowNanos).isPresent()
          ? new Verdict.NoLeader()
          : new Verdict.Reject(delay);
    }
    if (noLeader && kind == CallKind.WRITE) {
      retries.forget(attempt); // The client gives up, so the next equal write is a new one.
    }
    return noLeader || (persistent && kind == CallKind.WATCH)
        ? new Verdict.Serve(true)
        : new Verdict.Reject(delay);
  }

  /// Whether to end a call that is being served, provided that this is safe.
  ///
  /// @param waited how long the call has waited while the member was sick
  /// @param draining the call's connection is being closed
  boolean ends(
      Attempt.Call call,
      CallKind kind,
      boolean readmitted,
      Duration waited,
      boolean draining,
      long nowNanos) {
    boolean graceOver = waited.compareTo(GRACE) >= 0;
    if (canForward(kind) && !graceOver) {
      return false;
    }
    if (draining) {
      return true;
    }
    if (!helps(call.client(), kind, call.requiresLeader(), nowNanos)) {
      return false;
    }
    if (readmitted) {
      return kind.isStream() && waited.compareTo(READMITTED_WATCH) >= 0;
    }
    return graceOver || call.client() != ClientKind.JAVA || kind != CallKind.WATCH;
  }

  /// Records that a call was ended.
  ///
  /// @param retriedAtOnce the client's transport repeats it
  void onRejected(Attempt attempt, boolean retriedAtOnce, long nowNanos) {
    if (attempt.client() == ClientKind.GO) {
      if (attempt.kind() == CallKind.WATCH && attempt.requiresLeader()) {
        retries.add(attempt.anyLogin(), LOGIN_AFTER_WATCH, nowNanos);
      }
    } else if (retriedAtOnce) {
      singleRetries.onRejected(attempt, nowNanos);
    }
  }

  void onRecovered() {
    retries.clear();
    singleRetries.clear();
  }

  /// A member with a hung disk still renews leases, on which a client with one endpoint depends.
  private boolean canForward(CallKind kind) {
    Sickness sickness = facts.health().getSickness();
    return kind.isForwarded()
        && facts.leaderId() != 0
        && sickness != Sickness.ISOLATED
        && sickness != Sickness.LEADER_UNREACHABLE;
  }
}
