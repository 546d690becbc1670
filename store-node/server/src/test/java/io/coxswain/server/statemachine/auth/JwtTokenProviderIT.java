package io.coxswain.server.statemachine.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.server.base.config.ConfigRefused;
import io.coxswain.server.base.config.TokenSettings;
import io.coxswain.server.base.platform.SystemFiles;
import io.coxswain.server.base.tls.TestCertificate;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.Proposals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tokens that say themselves whose they are. That etcd takes them, and we etcd's, is shown by `AuthOracleIT`.
class JwtTokenProviderIT {
  private static final Caller ANN = new Caller("ann", 1);

  /// The log has nothing to do with them.
  private static final Proposals UNUSED =
      (_, kind, _) -> {
        throw new AssertionError(kind);
      };

  @TempDir Path directory;
  private final AtomicLong wallMillis = new AtomicLong(1_800_000_000_000L);
  private final Clock clock =
      new Clock() {
        @Override
        public long nanoTime() {
          return 0;
        }

        @Override
        public long wallMillis() {
          return wallMillis.get();
        }
      };

  private JwtTokenProvider provider(String method, String publicKey, String privateKey) {
    return new JwtTokenProvider(
        new TokenSettings.Jwt(method, publicKey, privateKey, Duration.ofMinutes(10)),
        new SystemFiles(),
        clock);
  }

  @ParameterizedTest
  @CsvSource({"RS256, RSA2048", "PS512, RSA2048", "ES384, secp384r1", "EdDSA, Ed25519"})
  void aTokenIsGoodUntilItEnds(String method, String algorithm) {
    TestCertificate authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("jwt"), algorithm, "jwt");
    authority.issue(directory.resolve("other"), algorithm, "other");
    JwtTokenProvider signing = provider(method, "", path("jwt.key"));
    JwtTokenProvider checking = provider(method, path("jwt.crt"), "");
    AuthStore users = new AuthStore();
    String token = signing.issueToken(ANN, UNUSED).join();
    assertThat(checking.callerOf(token, users)).isEqualTo(ANN);
    assertThatThrownBy(() -> checking.issueToken(ANN, UNUSED).join())
        .hasMessageContaining("verify-only");
    assertThatThrownBy(() -> provider(method, path("other.crt"), "").callerOf(token, users))
        .hasMessageContaining("invalid auth token");
    wallMillis.addAndGet(Duration.ofMinutes(11).toMillis());
    assertThatThrownBy(() -> checking.callerOf(token, users))
        .hasMessageContaining("invalid auth token");
  }

  /// Users change, and who is ahead of all changes would never be out of date.
  @Test
  void aTokenFromTheFutureIsNone() {
    TestCertificate authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("jwt"), "secp384r1", "jwt");
    JwtTokenProvider tokens = provider("ES384", "", path("jwt.key"));
    String token = tokens.issueToken(new Caller("ann", 99), UNUSED).join();
    assertThatThrownBy(() -> tokens.callerOf(token, new AuthStore()))
        .hasMessageContaining("invalid auth token");
  }

  /// A token that is signed with the public key, as if that were a secret, or not at all.
  @Test
  void onlyTheMethodThatWasSetCounts() throws Exception {
    TestCertificate authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("jwt"), "RSA2048", "jwt");
    JwtTokenProvider forging = provider("HS256", "", path("jwt.crt"));
    String forged = forging.issueToken(ANN, UNUSED).join();
    JwtTokenProvider tokens = provider("RS256", path("jwt.crt"), "");
    assertThatThrownBy(() -> tokens.callerOf(forged, new AuthStore()))
        .hasMessageContaining("invalid auth token");
    assertThatThrownBy(
            () -> tokens.callerOf("eyJhbGciOiJub25lIn0.eyJ1c2VybmFtZSI6ImFubiJ9.", new AuthStore()))
        .hasMessageContaining("invalid auth token");
  }

  @Test
  void keysThatDontBelongTogetherAreRefusedAtTheStart() throws Exception {
    TestCertificate authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("jwt"), "secp384r1", "jwt");
    authority.issue(directory.resolve("other"), "secp384r1", "other");
    assertThatThrownBy(() -> provider("ES384", path("other.crt"), path("jwt.key")))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining("don't match");
    Path empty = Files.writeString(directory.resolve("empty"), "");
    assertThatThrownBy(() -> provider("ES384", "", empty.toString()))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining("missing key data");
  }

  private String path(String file) {
    return directory.resolve(file).toString();
  }
}
