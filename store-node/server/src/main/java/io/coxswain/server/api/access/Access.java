package io.coxswain.server.api.access;

import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;
import io.coxswain.server.api.backend.ApiBackend;
import io.coxswain.server.api.backend.CallerLoop;
import io.coxswain.server.auth.AccessRules;
import io.coxswain.server.auth.AuthReads;
import io.coxswain.server.auth.Authentication;
import io.coxswain.server.contract.Caller;
import io.coxswain.server.contract.Causes;
import io.coxswain.server.contract.Proposals.Applied;
import io.coxswain.server.contract.Reads;
import io.coxswain.server.contract.RequestFailed;
import io.coxswain.server.lease.LeaseReads;
import io.coxswain.server.mvcc.ReadCost;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// Authenticates callers and authorizes their requests against the users and roles that this member
/// has applied. That state may be stale, so [#ifAllowed] denies a request only after a ReadIndex
/// round.
public final class Access {
  /// Maximum retries of a write that was rejected because users or roles changed while it was in
  /// flight.
  private static final int AGAIN_MAX = 10;

  private final Supplier<AuthReads> auth;
  private final Authentication authentication;
  private final LeaseReads leases;
  private final Reads reads;
  private final CallerLoop loops;

  public Access(ApiBackend backend, CallerLoop loops) {
    this.loops = loops;
    this.auth = backend.auth();
    this.authentication = backend.authentication();
    this.leases = backend.leases();
    this.reads = backend.reads();
  }

  public boolean isOpen() {
    return !auth.get().isEnabled();
  }

  /// Resolves credentials to a user, against the current auth state.
  ///
  /// @throws RequestFailed if the token is invalid or has expired
  public Caller callerOf(CallerIdentity identity) {
    AuthReads now = auth.get();
    if (!now.isEnabled()) {
      return Caller.NOBODY;
    }
    if (identity.token() != null) {
      return authentication.tokens().callerOf(identity.token(), now);
    }
    return identity.commonName() == null
        ? Caller.NOBODY
        : new Caller(identity.commonName(), now.revision());
  }

  /// The user, or empty if authentication is disabled or the credentials are missing or invalid.
  public Optional<String> userOf(CallerIdentity identity) {
    try {
      return Optional.of(callerOf(identity)).filter(Caller::isKnown).map(Caller::user);
    } catch (RequestFailed invalidToken) {
      return Optional.empty();
    }
  }

  /// @throws RequestFailed if the caller is not authorized for the request
  public void require(CallerIdentity identity, MessageLite request) {
    judge(identity, (rules, caller) -> rules.require(caller, request));
  }

  /// @throws RequestFailed if the caller fails the check
  void judge(CallerIdentity identity, Judgement judgement) {
    if (!isOpen()) {
      judgement.judge(
          new AccessRules(auth.get(), leases::sortedKeys, ReadCost.TXN_NANOS), callerOf(identity));
    }
  }

  /// An authorization check, which throws [RequestFailed] to deny access.
  @FunctionalInterface
  public interface Judgement {
    void judge(AccessRules rules, Caller caller);
  }

  /// Runs `next` if the caller is authorized for the request.
  public <T> CompletableFuture<T> ifAllowed(
      CallerIdentity identity, MessageLite request, Supplier<CompletableFuture<T>> next) {
    return ifAllowed(identity, (rules, caller) -> rules.require(caller, request), next);
  }

  /// Runs `next` if the check passes. A failed check is repeated once after a ReadIndex round.
  public <T> CompletableFuture<T> ifAllowed(
      CallerIdentity identity, Judgement judgement, Supplier<CompletableFuture<T>> next) {
    try {
      judge(identity, judgement);
    } catch (RequestFailed perhapsOutdated) {
      return RequestFailed.attempt(reads::linearizable)
          .thenComposeAsync(
              _ -> {
                judge(identity, judgement);
                return next.get();
              },
              loops.current());
    }
    return next.get();
  }

  /// Authorizes the caller before and after the read, so that the response holds no data written
  /// after a permission was revoked.
  public <T> CompletableFuture<T> reading(
      CallerIdentity identity, MessageLite request, Supplier<CompletableFuture<T>> read) {
    if (isOpen()) {
      return read.get();
    }
    return RequestFailed.attempt(() -> {
      require(identity, request);
      return read.get()
          .thenApply(answer -> {
            require(identity, request);
            return answer;
          });
    });
  }

  /// Proposes as the caller. Retries if the proposal was rejected only because users or roles
  /// changed after the caller was authenticated.
  public CompletableFuture<Applied> proposing(
      CallerIdentity identity, Function<Caller, CompletableFuture<Applied>> proposal) {
    return proposing(identity, proposal, AGAIN_MAX);
  }

  private CompletableFuture<Applied> proposing(
      CallerIdentity identity,
      Function<Caller, CompletableFuture<Applied>> proposal,
      int againMax) {
    Caller caller = callerOf(identity);
    CompletableFuture<Applied> applied = proposal.apply(caller);
    if (identity.equals(CallerIdentity.NONE)) {
      return applied;
    }
    return applied.exceptionallyCompose(failure -> {
      boolean again = againMax > 0 && isOutdated(failure) && !callerOf(identity).equals(caller);
      return again
          ? proposing(identity, proposal, againMax - 1)
          : CompletableFuture.failedFuture(failure);
    });
  }

  /// Whether the request was rejected because of stale caller information. Such a request has had
  /// no effect.
  private static boolean isOutdated(Throwable failure) {
    return Causes.of(failure) instanceof RequestFailed refused
        && (refused.error() == WireError.AUTH_OLD_REVISION
            || refused.error() == WireError.USER_EMPTY);
  }

  /// Expires tokens and responds to rejected logins. To be called several times a second.
  public void tick() {
    authentication.tokens().tick(auth.get());
    authentication.passwords().tick();
  }
}
