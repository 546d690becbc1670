package io.coxswain.server.base.tls;

import com.google.common.base.Throwables;
import io.coxswain.certificates.HostNames;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslClosedEngineException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Why a TLS handshake failed, and what to do about it.
///
/// @param certificate the certificate at fault, as far as this member knows
record HandshakeFailure(
    Kind kind, Optional<X509Certificate> certificate, String reason, String remedy) {

  /// BoringSSL writes `TLSV1_ALERT_UNKNOWN_CA`, and the JDK `Received fatal alert: unknown_ca`.
  private static final Pattern ALERT = Pattern.compile("alert(?:_|: )(\\w+)");

  private static final Pattern NO_CERTIFICATE =
      Pattern.compile("peer_did_not_return_a_certificate|empty client certificate chain");
  private static final Pattern NO_AGREEMENT =
      Pattern.compile(
          "protocol_version|unsupported_protocol|no_shared_|no_common_|in common|not enabled");

  /// The category of a failure. Each is logged at most once a minute per peer.
  enum Kind {
    EXPIRED,
    UNKNOWN_CA,
    WRONG_USAGE,
    WRONG_NAME,
    NOT_ALLOWED,
    REVOKED,
    INVALID,
    NO_CERTIFICATE,
    /// The other side sent the alert `handshake_failure`, or shares no version or algorithm with this member.
    NO_AGREEMENT,
    REJECTED_BY_OTHER_SIDE,
    PROTOCOL,
    PLAINTEXT,
    ABORTED
  }

  /// Carries a failure from the trust manager through the TLS engine.
  static final class Rejection extends CertificateException {
    private static final long serialVersionUID = 1;

    private final transient HandshakeFailure failure;

    Rejection(HandshakeFailure failure) {
      this(failure, null);
    }

    /// @param cause the JDK's exception, from which the TLS engine chooses its alert
    Rejection(HandshakeFailure failure, @Nullable CertificateException cause) {
      super(failure.reason, cause);
      this.failure = failure;
    }
  }

  static HandshakeFailure plaintextClient() {
    return new HandshakeFailure(
        Kind.PLAINTEXT,
        Optional.empty(),
        "the client did not start a TLS handshake",
        "connect with an https:// URL");
  }

  static HandshakeFailure noCertificateWithoutAuth() {
    return withoutCertificate(
        Kind.NO_CERTIFICATE,
        "the client presented no certificate, and authentication is off",
        "enable authentication, or give the client a certificate");
  }

  /// Whether a TLS error caused the failure, and not a network error or a member's shutdown.
  static boolean isCausedByTls(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(
            cause -> cause instanceof SSLException && !(cause instanceof SslClosedEngineException));
  }

  /// @param ownCertificate the certificate that this member presents on the connection
  static HandshakeFailure of(Throwable failure, X509Certificate ownCertificate) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    for (Throwable cause : causes) {
      if (cause instanceof Rejection rejection) {
        return rejection.failure;
      }
    }
    Throwable root = causes.getLast();
    return switch (root) {
      case NotSslRecordException _ ->
          withoutCertificate(
              Kind.PLAINTEXT,
              "the other side does not use TLS",
              "give it a certificate and an https:// listen URL, or correct its advertised URL");
      case SslHandshakeTimeoutException _ ->
          withoutCertificate(
              Kind.ABORTED, "the TLS handshake timed out", "check the network and the CPU");
      case ClosedChannelException _ -> closedByPeer(ownCertificate);
      default -> fromMessage(Objects.requireNonNullElse(root.getMessage(), ""), ownCertificate);
    };
  }

  private static HandshakeFailure fromMessage(String message, X509Certificate ownCertificate) {
    String text = message.toLowerCase(Locale.ROOT);
    Matcher alert = ALERT.matcher(text);
    if (NO_CERTIFICATE.matcher(text).find()) {
      return withoutCertificate(
          Kind.NO_CERTIFICATE,
          "the client presented no certificate",
          "give it a certificate of a trusted CA; clients withhold one of another CA");
    }
    if (NO_AGREEMENT.matcher(text).find() || text.contains("handshake_failure")) {
      return withoutCertificate(
          Kind.NO_AGREEMENT,
          "the two sides share no TLS version, cipher suite or key type (%s)"
              .formatted(alert.find() ? "alert " + alert.group(1) : stripBoringSslPrefix(message)),
          "check --tls-min-version, --tls-max-version and --cipher-suites; a client with a P-521 or"
              + " Ed25519 key succeeds when it connects again");
    }
    if (alert.find()) {
      return new HandshakeFailure(
          Kind.REJECTED_BY_OTHER_SIDE,
          Optional.of(ownCertificate),
          "the other side sent the alert %s, usually because it rejects this member's certificate"
              .formatted(alert.group(1)),
          ownCertificateRemedy(ownCertificate));
    }
    return text.isEmpty() || text.contains("reset by peer")
        ? closedByPeer(ownCertificate)
        : withoutCertificate(
            Kind.PROTOCOL,
            "the TLS handshake failed: " + stripBoringSslPrefix(message),
            "see the other side's log");
  }

  /// Describes a handshake in which the other side closed the connection. Some clients do that
  /// instead of sending an alert when they reject a certificate.
  private static HandshakeFailure closedByPeer(X509Certificate ownCertificate) {
    return new HandshakeFailure(
        Kind.ABORTED,
        Optional.of(ownCertificate),
        "the other side closed the connection during the TLS handshake",
        ownCertificateRemedy(ownCertificate));
  }

  private static String ownCertificateRemedy(X509Certificate ownCertificate) {
    return "see the other side's log; this member's certificate is issued by %s for the names %s, and valid until %s"
        .formatted(
            ownCertificate.getIssuerX500Principal().getName(),
            HostNames.listAll(ownCertificate),
            ownCertificate.getNotAfter().toInstant());
  }

  /// Removes the codes that precede a BoringSSL message, as in `error:100000b8:SSL
  /// routines:OPENSSL_internal:NO_SHARED_CIPHER`.
  private static String stripBoringSslPrefix(String message) {
    return message.replaceFirst(".*OPENSSL_internal:", "");
  }

  private static HandshakeFailure withoutCertificate(Kind kind, String reason, String remedy) {
    return new HandshakeFailure(kind, Optional.empty(), reason, remedy);
  }

  /// Whether the failure could come from a client key type that BoringSSL does not offer. Such a
  /// client sends an alert, presents no certificate, or presents its certificate anyway.
  boolean mayBeUnsupportedKeyType() {
    return switch (kind) {
      case NO_CERTIFICATE, NO_AGREEMENT, REJECTED_BY_OTHER_SIDE, PROTOCOL -> true;
      default -> false;
    };
  }
}
