package io.coxswain.server.statemachine.auth;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.Proposals;
import java.util.concurrent.CompletableFuture;

/// Rejects all tokens and logins, for members whose clients authenticate only by certificate.
public final class NoTokens implements TokenProvider {
  @Override
  public Caller callerOf(String token, AuthReads auth) {
    throw new RequestFailed(WireError.INVALID_AUTH_TOKEN);
  }

  @Override
  public CompletableFuture<String> issueToken(Caller user, Proposals proposals) {
    return CompletableFuture.failedFuture(new RequestFailed(WireError.AUTH_FAILED));
  }
}
