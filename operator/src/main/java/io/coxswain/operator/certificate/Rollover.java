package io.coxswain.operator.certificate;

import io.coxswain.operator.view.SecretView;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Rotates the CA of the server or peer certificate without failed connections. The new CA is first
/// added to the trust bundles. After the trust delay the members present a certificate from the new
/// CA, and after a second delay the old CA is removed. The state is stored in the certificate's
/// Secret, so the state and the certificate change atomically.
///
/// @param presented holds the certificate and key that the members present
/// @param established the CAs whose trust delay has passed
/// @param announced the CAs that are trusted, but are still within their trust delay
/// @param since when a CA was last announced, or the certificate last moved to another CA
record Rollover(
    SecretView presented,
    List<X509Certificate> established,
    List<X509Certificate> announced,
    Instant since) {
  private static final String ESTABLISHED = "issuers.crt";
  private static final String ANNOUNCED = "next-issuers.crt";
  private static final String SINCE = "issuers-changed";

  /// The state in which no rotation is in progress.
  static Rollover withoutRotation(SecretView presented, List<X509Certificate> roots) {
    return new Rollover(presented, roots, List.of(), Instant.EPOCH);
  }

  /// Reads the state from a Secret. Returns empty if it is absent or invalid.
  static Optional<Rollover> fromSecret(SecretView secret) {
    if (!secret.data().containsKey(SINCE) || secret.keyedCertificate().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Rollover(
              secret,
              secret.certificates(ESTABLISHED),
              secret.certificates(ANNOUNCED),
              Instant.parse(secret.entry(SINCE))));
    } catch (DateTimeParseException damaged) {
      return Optional.empty();
    }
  }

  /// The state as entries of the Secret.
  Map<String, String> toSecretEntries() {
    Map<String, String> entries =
        new HashMap<>(Map.of(ESTABLISHED, Chains.toPem(established), SINCE, since.toString()));
    if (!announced.isEmpty()) {
      entries.put(ANNOUNCED, Chains.toPem(announced));
    }
    return entries;
  }

  /// The CAs that verifiers of the certificate must trust.
  List<X509Certificate> trustedCas() {
    return Chains.union(established, announced);
  }

  /// Advances the rotation by one step.
  ///
  /// @param wanted the target: a valid certificate, its key, and its CAs in `ca.crt`
  /// @param published the CAs that the verifiers' Secrets already contain
  Rollover advanceTo(
      SecretView wanted, List<X509Certificate> published, Duration delay, Instant now) {
    List<X509Certificate> unknown =
        wanted.trustedCas().stream().filter(one -> !established.contains(one)).toList();
    if (!announced.containsAll(unknown)) {
      return new Rollover(presented, established, unknown, now);
    }
    boolean waited = !now.isBefore(since.plus(delay));
    if (!unknown.isEmpty()
        && published.containsAll(unknown)
        && (waited || mustSwitchImmediately(now))) {
      return new Rollover(wanted, Chains.union(established, unknown), List.of(), now);
    }
    if (presented.keyedCertificate().equals(wanted.keyedCertificate())) {
      return new Rollover(
          wanted, waited && unknown.isEmpty() ? wanted.trustedCas() : established, unknown, since);
    }
    if (!Chains.isTrusted(wanted, established, now)) {
      return new Rollover(presented, established, unknown, since);
    }
    // A renewal by the same CA does not restart the delay, or frequent renewals would keep an old
    // CA trusted forever.
    return new Rollover(
        wanted,
        established,
        unknown,
        Chains.isTrusted(presented, wanted.trustedCas(), now) ? since : now);
  }

  /// The latest time at which the members switch to the announced CA's certificate, or empty if no
  /// CA is announced.
  Optional<Instant> switchTime(Duration delay) {
    return announced.isEmpty()
        ? Optional.empty()
        : Optional.of(Collections.min(List.of(since.plus(delay), renewalDeadline())));
  }

  private boolean mustSwitchImmediately(Instant now) {
    return !now.isBefore(renewalDeadline()) || !Chains.isTrusted(presented, established, now);
  }

  private Instant renewalDeadline() {
    return ManagedCa.renewalDeadline(presented.keyedCertificate().orElseThrow().certificate());
  }
}
