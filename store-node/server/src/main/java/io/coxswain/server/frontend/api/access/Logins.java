package io.coxswain.server.frontend.api.access;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.backend.ApiBackend;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.statemachine.auth.AuthReads;
import io.coxswain.server.statemachine.auth.AuthReads.Password;
import io.coxswain.server.statemachine.auth.Authentication;
import io.coxswain.server.statemachine.auth.FailedLoginLog;
import io.coxswain.server.statemachine.auth.PasswordCall;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.Causes;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.Reads;
import io.grpc.Status;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Verifies passwords and issues tokens.
///
/// Source: etcd `server/etcdserver/v3_server.go`, `Authenticate`.
public final class Logins {
  /// Maximum retries of a login during which users or roles changed.
  private static final int RETRIES_MAX = 10;

  private final Supplier<AuthReads> auth;
  private final Authentication authentication;
  private final Reads reads;
  private final CallerLoop loops;
  private final FailedLoginLog failures;

  public Logins(ApiBackend backend, FailedLoginLog failures, CallerLoop loops) {
    this.loops = loops;
    this.failures = failures;
    this.auth = backend.auth();
    this.authentication = backend.authentication();
    this.reads = backend.reads();
  }

  /// Verifies the user's password and issues a token.
  ///
  /// @param proposals replicates the token if it is of etcd's `simple` type
  /// @return the token; fails with the same error for a wrong name and a wrong password
  public CompletableFuture<String> logIn(
      PasswordCall call, AuthenticateRequest request, Proposals proposals) {
    return logIn(call, request, proposals, RETRIES_MAX);
  }

  private CompletableFuture<String> logIn(
      PasswordCall call, AuthenticateRequest request, Proposals proposals, int retriesLeft) {
    CompletableFuture<Void> readable = RequestFailed.catchRejection(reads::awaitReadIndex);
    // If the read has to wait, continue as background work on the caller's event loop. One
    // ReadIndex round can release a thousand logins, and it completes on a lane that serves all
    // clients.
    Executor steps =
        readable.isDone() ? Runnable::run : loops.backgroundExecutor(call.origin().connection());
    return readable
        .thenComposeAsync(_ -> verifyAndIssueToken(call, request, proposals, auth.get()), steps)
        .exceptionallyCompose(failure ->
            retriesLeft > 0
                    && Causes.unwrap(failure) instanceof RequestFailed refused
                    && refused.error() == WireError.AUTH_OLD_REVISION
                ? logIn(call, request, proposals, retriesLeft - 1)
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<String> verifyAndIssueToken(
      PasswordCall call, AuthenticateRequest request, Proposals proposals, AuthReads users) {
    RequestFailed.rejectIf(!users.isEnabled(), WireError.AUTH_NOT_ENABLED);
    Caller user = new Caller(request.getName(), users.revision());
    Password password = users.password(request.getName()).orElse(new Password("", false));
    if (password.noPassword()) {
      failures.record(call, request.getName(), "the user has no password");
      throw Status.UNKNOWN
          .withDescription("auth: authentication failed, password was given for no password user")
          .asRuntimeException();
    }
    return authentication
        .passwords()
        .matches(call, request.getPassword(), password.hash())
        .whenComplete((matches, failure) -> {
          if (failure != null || !matches) {
            failures.record(call, request.getName(), failureReason(failure));
          }
        })
        .thenCompose(matches -> {
          RequestFailed.rejectIf(!matches, WireError.AUTH_FAILED);
          // Nobody would receive the token, and every member would have to keep it.
          RequestFailed.rejectIf(call.context().isCancelled(), WireError.TIMEOUT);
          return authentication.tokens().issueToken(user, proposals);
        });
  }

  private static String failureReason(@Nullable Throwable failure) {
    return switch (failure) {
      case null -> "the user name or password is wrong";
      case CancellationException _ -> "the login was cancelled or timed out";
      case RequestFailed _ -> "too many logins are waiting";
      default -> "the user's stored password hash is malformed";
    };
  }
}
