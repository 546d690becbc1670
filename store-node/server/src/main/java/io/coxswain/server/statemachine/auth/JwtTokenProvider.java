package io.coxswain.server.statemachine.auth;

import io.coxswain.api.error.WireError;
import io.coxswain.server.base.config.TokenSettings;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.base.world.HostFiles;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.Proposals;
import io.grpc.Status;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/// Issues and verifies JWTs. A token contains its user name, so any member can verify it regardless
/// of the issuer. Tokens cannot be revoked individually. But each contains the auth revision, so
/// any change of users or roles ends key access for all earlier tokens.
///
/// Source: etcd `server/auth/jwt.go`; RFC 7519.
public final class JwtTokenProvider implements TokenProvider {
  private static final String USER = "username";
  private static final String REVISION = "revision";
  private static final String EXPIRY = "exp";
  private static final String NOT_BEFORE = "nbf";
  private static final long MILLIS = 1000;

  private final TokenSettings.Jwt settings;
  private final JwtKeys keys;
  private final Clock clock;

  /// @throws io.coxswain.server.base.config.ConfigRefused if the keys can't be used
  public JwtTokenProvider(TokenSettings.Jwt settings, HostFiles files, Clock clock) {
    this.settings = settings;
    this.keys = JwtKeys.read(settings, files);
    this.clock = clock;
  }

  @Override
  public Caller callerOf(String token, AuthReads auth) {
    requireStrictBase64(token);
    try {
      JsonWebSignature signed = new JsonWebSignature();
      signed.setAlgorithmConstraints(
          new AlgorithmConstraints(ConstraintType.PERMIT, settings.method()));
      signed.setDoKeyValidation(false); // etcd accepts shorter keys than the RFC allows
      signed.setCompactSerialization(token);
      signed.setKey(keys.verification());
      Map<String, Object> claims = JsonUtil.parseJson(signed.getPayload());
      if (isWithinValidity(claims)
          && claims.get(USER) instanceof String user
          && claims.get(REVISION) instanceof Number revision
          && revision.longValue() > 0
          && revision.longValue() <= auth.revision()) {
        return new Caller(user, revision.longValue());
      }
    } catch (JoseException forged) {
      throw new RequestFailed(WireError.INVALID_AUTH_TOKEN);
    }
    throw new RequestFailed(WireError.INVALID_AUTH_TOKEN);
  }

  /// Checks the `exp` and `nbf` claims. Both are optional, but must be numbers if present.
  private boolean isWithinValidity(Map<String, Object> claims) {
    long now = clock.wallMillis();
    return claims.getOrDefault(EXPIRY, Double.MAX_VALUE) instanceof Number end
        && claims.getOrDefault(NOT_BEFORE, 0) instanceof Number start
        && now < end.doubleValue() * MILLIS
        && now >= start.doubleValue() * MILLIS;
  }

  /// Rejects a token that is not valid base64url. The JOSE library ignores trailing garbage, so
  /// many different strings would otherwise be accepted as the same token.
  private static void requireStrictBase64(String token) {
    try {
      for (String part : token.split("\\.", -1)) {
        var _ = Base64.getUrlDecoder().decode(part);
      }
    } catch (IllegalArgumentException malformed) {
      throw new RequestFailed(WireError.INVALID_AUTH_TOKEN);
    }
  }

  @Override
  public CompletableFuture<String> issueToken(Caller user, Proposals proposals) {
    if (keys.signing().isEmpty()) {
      return CompletableFuture.failedFuture(
          Status.UNKNOWN
              .withDescription("auth: token signing attempted with verify-only key")
              .asRuntimeException());
    }
    long expiry = clock.wallMillis() / MILLIS + settings.ttl().toSeconds();
    JsonWebSignature token = new JsonWebSignature();
    token.setAlgorithmHeaderValue(settings.method());
    token.setHeader("typ", "JWT");
    token.setDoKeyValidation(false);
    token.setKey(keys.signing().get());
    token.setPayload(
        JsonUtil.toJson(Map.of(USER, user.user(), REVISION, user.authRevision(), EXPIRY, expiry)));
    try {
      return CompletableFuture.completedFuture(token.getCompactSerialization());
    } catch (JoseException unusable) {
      return CompletableFuture.failedFuture(unusable);
    }
  }
}
