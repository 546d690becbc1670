package io.coxswain.tools.standby;

import com.google.common.base.Throwables;
import io.coxswain.api.error.WireError;
import io.coxswain.certificates.Pem;
import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Endpoints;
import io.coxswain.client.Failures;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;

/// Turns connection and login failures into messages that name the URL or credential file to check.
public final class ConnectionProblems {
  private static final Duration EXPIRY_NOTICE = Duration.ofDays(30);

  private ConnectionProblems() {}

  /// Wraps a failed call in an exception for users.
  static IOException explain(String name, Endpoints endpoints, Exception failed) {
    String urls = endpoints.urls().stream().map(URI::toString).collect(Collectors.joining(","));
    return new IOException(
        "%s at %s: %s".formatted(name, urls, reason(endpoints.credentials(), failed)), failed);
  }

  private static String reason(ClientCredentials credentials, Exception failed) {
    String origin = credentials.origin();
    Throwable call =
        Throwables.getCausalChain(failed).stream()
            .filter(StatusRuntimeException.class::isInstance)
            .findFirst()
            .orElse(null);
    if (call == null) {
      return Failures.describe(failed);
    }
    if (Failures.hasWireError(call, WireError.AUTH_FAILED)) {
      return "the username or password in %s was rejected; after a password change, a standby needs the old one in the file previous-password"
          .formatted(origin);
    }
    if (Failures.hasWireError(call, WireError.PERMISSION_DENIED)
        || Failures.hasWireError(call, WireError.USER_EMPTY)) {
      return "%s must identify a user with the role root".formatted(origin);
    }
    if (isCausedBy(call, ConnectException.class)
        || isCausedBy(call, NoRouteToHostException.class)) {
      return "cannot connect; check the URL, and that the members run";
    }
    if (isCausedBy(call, CertificateException.class)) {
      return "its certificate was not accepted; it must be current, name the URL's host, and be"
          + " signed by ca.crt in "
          + origin;
    }
    // Under TLS 1.3, a rejected client may see only that the connection is closed.
    if (isCausedBy(call, IOException.class)) {
      return warningIfExpiresBefore(credentials, Instant.now())
          .orElse(
              "the connection failed; if that persists, check the URL's scheme, and that the"
                  + " cluster trusts tls.crt in "
                  + origin);
    }
    return Failures.describe(call);
  }

  private static boolean isCausedBy(Throwable failed, Class<? extends Throwable> type) {
    return Throwables.getCausalChain(failed).stream().anyMatch(type::isInstance);
  }

  /// A warning if the client certificate is unreadable or expires within 30 days.
  public static Optional<String> certificateWarning(ClientCredentials credentials, Instant now) {
    return warningIfExpiresBefore(credentials, now.plus(EXPIRY_NOTICE));
  }

  private static Optional<String> warningIfExpiresBefore(
      ClientCredentials credentials, Instant limit) {
    try {
      return readExpiry(credentials)
          .filter(limit::isAfter)
          .map(expiry ->
              "%s is not valid after %s; replace it with a current copy"
                  .formatted(certificateFile(credentials), expiry));
    } catch (IOException unreadable) {
      return Optional.of(Failures.describe(unreadable));
    }
  }

  /// A warning if the other site has published that its client certificate expires within 30 days.
  public static Optional<String> remoteCertificateWarning(PairMemory memory, Instant now) {
    return memory
        .lastRemoteStatus()
        .map(remote -> remote.getSite().getCertificateExpirySeconds())
        .filter(seconds -> seconds != 0)
        .map(Instant::ofEpochSecond)
        .filter(now.plus(EXPIRY_NOTICE)::isAfter)
        .map(expiry ->
            "the other site's certificate for this cluster is not valid after %s; give it a current copy"
                .formatted(expiry));
  }

  /// When the client certificate expires; empty if it is missing or unreadable.
  public static Optional<Instant> certificateExpiry(ClientCredentials credentials) {
    try {
      return readExpiry(credentials);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Optional<Instant> readExpiry(ClientCredentials credentials) throws IOException {
    Optional<String> text = credentials.read(ClientCredentials.CERTIFICATE);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Pem pem = new Pem(certificateFile(credentials), text.get());
    return Optional.of(pem.certificates().getFirst().getNotAfter().toInstant());
  }

  private static String certificateFile(ClientCredentials credentials) {
    return ClientCredentials.CERTIFICATE + " in " + credentials.origin();
  }
}
