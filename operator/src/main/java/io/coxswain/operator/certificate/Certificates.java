package io.coxswain.operator.certificate;

import io.coxswain.certificates.CertificateTemplate;
import io.coxswain.certificates.CertificateTemplate.Usage;
import io.coxswain.certificates.Issuer;
import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.assess.Durations;
import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.assess.RequiredAuth;
import io.coxswain.operator.user.Logins;
import io.coxswain.operator.user.UnlistedUsers;
import io.coxswain.operator.view.CertificatePlane;
import io.coxswain.operator.view.ClientAddresses;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.SecretView;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Computes the desired content of a cluster's TLS Secrets. A certificate is kept unless it is due
/// for renewal or revoked, lists the wrong hosts or comes from a replaced CA. Members and clients have
/// separate CAs, so that a client certificate is not accepted on the peer port. The members'
/// certificates may also be copies of [ProvidedCertificates].
public final class Certificates {
  /// The lifetime of an issued certificate. Renewal starts 40 days before expiry, so before the
  /// members begin to warn at 30 days.
  static final Duration LIFETIME = Duration.ofDays(120);

  private static final Duration TRUST_DELAY = Duration.ofDays(7);

  private final ClusterView view;
  private final Duration trustDelay;
  private final ManagedCa memberCa;
  private final ManagedCa clientCa;
  private final IssuedCertificates recorded;
  private final IssuedCertificates issued;

  private Certificates(ClusterView view) {
    ClusterNames names = view.names();
    this.view = view;
    this.trustDelay = trustDelay(view);
    this.memberCa = desiredCa(names.memberCaSecret(), names.clientSecret(), names.peerSecret());
    this.clientCa = desiredCa(names.clientCaSecret(), names.serverSecret());
    this.recorded = Revocations.stored(view);
    this.issued = Revocations.desired(view);
  }

  private static Duration trustDelay(ClusterView view) {
    TlsSpec tls = Objects.requireNonNullElse(view.spec().tls(), TlsSpec.STANDARD);
    return Durations.of(tls.authorityTrustDelay(), TRUST_DELAY);
  }

  private ManagedCa desiredCa(String secret, String... trustingSecrets) {
    return ManagedCa.of(
        secret,
        existingSecret(secret),
        Stream.of(trustingSecrets).flatMap(name -> existingSecret(name).stream()).toList(),
        trustDelay,
        view.now());
  }

  private Optional<SecretView> existingSecret(String secret) {
    return Optional.ofNullable(view.secrets().get(secret));
  }

  /// The desired Secrets by name. The map is empty if the cluster has no TLS, or if a required
  /// Secret is unreadable or not owned by the cluster.
  public static SortedMap<String, SecretView> desiredSecrets(ClusterView view) {
    if (!areNeeded(view) || hasUnreadableOrForeignSecret(view)) {
      return new TreeMap<>();
    }
    return new Certificates(view).secrets();
  }

  /// Whether the cluster needs certificates. After `spec.tls` is removed, they are needed until the
  /// members stop accepting TLS.
  public static boolean areNeeded(ClusterView view) {
    return view.spec().tls() != null || Encryption.nextPodTransport(view).acceptsTls();
  }

  /// Whether a required Secret is unreadable or not owned by the cluster, which makes the others
  /// useless. A user's Secret does not count, because it affects only that user.
  private static boolean hasUnreadableOrForeignSecret(ClusterView view) {
    return view.unreadable().keySet().stream().anyMatch(key -> isRequiredSecret(view, key))
        || view.objects().stream()
            .filter(object -> isRequiredSecret(view, object.key()))
            .anyMatch(view::isForeign);
  }

  private static boolean isRequiredSecret(ClusterView view, ObjectView.Key object) {
    return object.kind().equals("Secret") && !view.names().isOptional(object);
  }

  private SortedMap<String, SecretView> secrets() {
    ClusterNames names = view.names();
    SortedMap<String, SecretView> desired = new TreeMap<>();
    desired.put(names.memberCaSecret(), memberCa.content());
    desired.put(names.clientCaSecret(), clientCa.content());
    boolean stored =
        desired.entrySet().stream()
            .allMatch(
                entry -> existingSecret(entry.getKey()).equals(Optional.of(entry.getValue())));
    if (stored) {
      memberCertificate(CertificatePlane.PEER)
          .ifPresent(peer ->
              desired.put(
                  names.peerSecret(),
                  assembleSecret(peer.presented(), peer.issuers(), peer.entries())));
      memberCertificate(CertificatePlane.SERVER)
          .ifPresent(server -> {
            desired.put(
                names.serverSecret(),
                assembleSecret(server.presented(), clientCaBundle(), server.entries()));
            putClientSecrets(desired, server.issuers());
          });
    }
    desired.replaceAll((name, content) -> SiteTrust.withRemoteCas(view, name, content));
    desired.put(
        names.clientCaSecret(),
        SigningBundle.addTo(
                clientCa,
                existingSecret(names.clientCaSecret()),
                Optional.ofNullable(desired.get(names.clientSecret()))
                    .or(() -> existingSecret(names.clientSecret())),
                clientCa.isTrustEstablished(trustDelay, view.now()))
            .with(Map.of(Revocations.RECORD, issued.toText())));
    if (stored) {
      desired.put(names.clientCrlSecret(), Revocations.crlSecret(view, issued, clientCa.signer()));
    }
    desired.keySet().removeIf(name -> isWithheld(view, name));
    return desired;
  }

  /// Whether a Secret must not exist yet, because its certificate would give access to all keys.
  private static boolean isWithheld(ClusterView view, String secret) {
    return RequiredAuth.withholdsClientObjects(view)
        && (secret.equals(view.names().clientSecret()) || !view.names().secrets().contains(secret));
  }

  /// The members' server or peer certificate.
  ///
  /// @param issuers the CAs that verifiers of the certificate must trust, as PEM
  /// @param entries the stored state of a [Rollover]; empty while only the operator's CA is
  ///     involved
  private record MemberCertificate(
      SecretView presented, String issuers, Map<String, String> entries) {}

  /// The members' server or peer certificate. Empty if the configured source has never provided a
  /// usable one.
  private Optional<MemberCertificate> memberCertificate(CertificatePlane plane) {
    String secret = plane.mountedSecret(view.names());
    if (plane.source(view.spec()).isPresent()) {
      return advanceRollover(plane, ProvidedCertificates.usableSecret(view, plane));
    }
    CertificateProfile profile = CertificateProfile.of(view, plane);
    SecretView own =
        keepOrIssue(
            secret, memberCa, template(anonymousSubject(), profile.hosts(), profile.usages()));
    boolean returning =
        existingSecret(secret)
            .flatMap(Rollover::fromSecret)
            .filter(found -> !memberCa.trusted().containsAll(found.trustedCas()))
            .isPresent();
    return returning
        ? advanceRollover(plane, Optional.of(assembleSecret(own, memberCa.bundle(), Map.of())))
        : Optional.of(new MemberCertificate(own, memberCa.bundle(), Map.of()));
  }

  /// @param wanted the certificate to move to, or empty to keep the current one
  private Optional<MemberCertificate> advanceRollover(
      CertificatePlane plane, Optional<SecretView> wanted) {
    ClusterNames names = view.names();
    List<X509Certificate> published =
        casTrustedBy(plane == CertificatePlane.SERVER ? names.clientSecret() : names.peerSecret());
    return existingSecret(plane.mountedSecret(names))
        .filter(existing -> existing.keyedCertificate().isPresent())
        .map(existing ->
            Rollover.fromSecret(existing)
                .orElseGet(() -> Rollover.withoutRotation(existing, memberCa.trusted())))
        .map(state ->
            wanted
                .map(next -> state.advanceTo(next, published, trustDelay, view.now()))
                .orElse(state))
        .or(() -> wanted.map(first -> Rollover.withoutRotation(first, first.trustedCas())))
        .map(state ->
            new MemberCertificate(
                state.presented(), Chains.toPem(state.trustedCas()), state.toSecretEntries()));
  }

  private List<X509Certificate> casTrustedBy(String secret) {
    return existingSecret(secret).map(SiteTrust::localCas).orElse(List.of());
  }

  /// The CA bundle that verifies clients: the operator's client CA plus the user's CAs. While the
  /// user's Secret is unusable, its last known CAs are kept.
  private String clientCaBundle() {
    ClusterNames names = view.names();
    List<X509Certificate> more =
        ProvidedCertificates.clientCas(view)
            .orElseGet(() ->
                casTrustedBy(names.serverSecret()).stream()
                    .filter(one ->
                        !ManagedCa.hasName(names.clientCaSecret(), one.getSubjectX500Principal()))
                    .toList());
    return clientCa.bundle() + Chains.toPem(more);
  }

  /// @param issuers the CAs of the members' server certificate, as PEM
  private void putClientSecrets(Map<String, SecretView> desired, String issuers) {
    ClusterNames names = view.names();
    Map<String, String> endpoint = ClientAddresses.secretEntries(names);
    applicationCertificate(names.clientSecret(), anonymousSubject())
        .ifPresent(
            own -> desired.put(names.clientSecret(), assembleSecret(own, issuers, endpoint)));
    SecretView operator =
        keepOrIssue(names.operatorSecret(), clientCa, clientTemplate("CN=" + UserSpec.ROOT));
    desired.put(names.operatorSecret(), assembleSecret(operator, issuers, Map.of()));
    boolean managedElsewhere = Revocations.areUsersManagedElsewhere(view);
    for (UserSpec user : view.spec().wantedUsers()) {
      String secret = names.userSecret(user.name());
      String subject = subject(user.name(), user.hasPassword());
      Logins.secretEntries(view, user, managedElsewhere)
          .map(login -> new SecretView(login).with(endpoint).data())
          .flatMap(entries ->
              applicationCertificate(secret, subject)
                  .map(own -> assembleSecret(own, issuers, entries)))
          .ifPresent(content -> desired.put(secret, content));
    }
    for (String user : UnlistedUsers.withoutAuthSpec(view, managedElsewhere)) {
      String secret = names.userSecret(user);
      existingSecret(secret)
          .filter(_ -> !isForeignSecret(view, secret))
          .flatMap(present -> renew(secret, present, user, issuers))
          .ifPresent(content -> desired.put(secret, content));
    }
  }

  /// Renews the certificate of a user that the spec does not describe, and keeps its login.
  private Optional<SecretView> renew(
      String secret, SecretView present, String user, String issuers) {
    return applicationCertificate(secret, subject(user, Logins.hasPassword(present)))
        .map(own -> present.with(assembleSecret(own, issuers, Map.of()).data()));
  }

  private String subject(String user, boolean hasPassword) {
    return hasPassword ? anonymousSubject() : "CN=" + user;
  }

  /// The certificate and key for an application's Secret; empty if there is none yet.
  ///
  /// A certificate is issued only while the Secret's entries in the record are stored. The previous
  /// certificate can then still be revoked, and the new one has the serial number that a revocation
  /// expects.
  private Optional<SecretView> applicationCertificate(String secret, String subject) {
    if (!recorded.ofSecret(secret).equals(issued.ofSecret(secret))
        || Revocations.isUserDeletedElsewhere(view, secret)) {
      return existingSecret(secret).filter(existing -> existing.keyedCertificate().isPresent());
    }
    CertificateTemplate template = clientTemplate(subject);
    return keep(secret, clientCa, template)
        .filter(_ -> Revocations.hasValidCertificate(view, recorded, secret))
        .or(() ->
            Optional.of(
                toSecret(
                    Issuer.issue(
                        clientCa.signer(), template, recorded.nextSerial(view.uid(), secret)),
                    clientCa)));
  }

  private CertificateTemplate clientTemplate(String subject) {
    return template(subject, List.of(), Set.of(Usage.CLIENT));
  }

  /// A subject without a common name. The store would treat a common name as a username, and reject
  /// clients that log in with a password.
  private String anonymousSubject() {
    return "O=" + view.names().name();
  }

  private CertificateTemplate template(String subject, List<String> hosts, Set<Usage> usages) {
    Instant now = view.now();
    return new CertificateTemplate(
        subject, hosts, usages, now.minus(ManagedCa.SKEW), now.plus(LIFETIME));
  }

  /// Returns the Secret's certificate and key if they can be kept, and otherwise issues new ones.
  private SecretView keepOrIssue(String secret, ManagedCa signer, CertificateTemplate template) {
    return keep(secret, signer, template)
        .orElseGet(() -> toSecret(Issuer.issue(signer.signer(), template), signer));
  }

  private Optional<SecretView> keep(String secret, ManagedCa signer, CertificateTemplate template) {
    return existingSecret(secret)
        .filter(existing ->
            existing
                .keyedCertificate()
                .filter(keyed -> canKeep(keyed, signer, template))
                .isPresent());
  }

  private static SecretView toSecret(KeyedCertificate keyed, ManagedCa signer) {
    return new SecretView(keyed.certificatePem(), keyed.keyPem(), signer.bundle());
  }

  private static SecretView assembleSecret(
      SecretView presented, String trusted, Map<String, String> extraEntries) {
    SecretView complete =
        new SecretView(
                presented.entry(SecretView.CERTIFICATE), presented.entry(SecretView.KEY), trusted)
            .with(extraEntries);
    // Reuse the existing instance if nothing changed, so that it is not parsed again.
    return presented.equals(complete) ? presented : complete;
  }

  private boolean canKeep(
      KeyedCertificate existing, ManagedCa signer, CertificateTemplate template) {
    Instant now = view.now();
    boolean matches = template.matches(existing.certificate());
    // A new address of the client Service waits for the trust delay, because clients that lack the
    // new CA would reject the members at every address.
    boolean canWait =
        template.usages().equals(Set.of(Usage.SERVER)) && !signer.hasSigned(existing.certificate());
    if (!signer.trustsIssuerOf(existing.certificate()) || !(matches || canWait)) {
      return false;
    }
    boolean fresh =
        signer.hasSigned(existing.certificate())
            && !ManagedCa.isDueForRenewal(existing.certificate(), now);
    boolean urgent = !now.isBefore(ManagedCa.renewalDeadline(existing.certificate()));
    return fresh || (!signer.isTrustEstablished(trustDelay, now) && !urgent);
  }

  /// The earliest time at which the members switch to a certificate that is waiting for its CA's
  /// trust delay, or empty if none is waiting.
  public static Optional<Instant> nextRollover(ClusterView view) {
    return Stream.of(CertificatePlane.values())
        .flatMap(plane -> Stream.ofNullable(view.secrets().get(plane.mountedSecret(view.names()))))
        .flatMap(secret ->
            Rollover.fromSecret(secret)
                .flatMap(state -> state.switchTime(trustDelay(view)))
                .stream())
        .min(Comparator.naturalOrder());
  }

  /// Whether a certificate that cert-manager or the user must renew is about to expire.
  public static boolean renewalIsOverdue(ClusterView view, CertificatePlane plane) {
    return plane
        .source(view.spec())
        .map(_ -> view.secrets().get(plane.mountedSecret(view.names())))
        .flatMap(SecretView::keyedCertificate)
        .filter(
            presented -> !view.now().isBefore(ManagedCa.renewalDeadline(presented.certificate())))
        .isPresent();
  }

  /// The Secrets that still have to be created, excluding those of users.
  public static List<String> missingSecrets(ClusterView view) {
    return areNeeded(view)
        ? view.names().secrets().stream()
            .filter(name -> !view.secrets().containsKey(name) || isForeignSecret(view, name))
            .filter(name -> !isWithheld(view, name))
            .filter(name -> !name.equals(view.names().clientCrlSecret()) || needsCrl(view))
            .toList()
        : List.of();
  }

  /// Pods that an earlier operator created run without the CRL.
  private static boolean needsCrl(ClusterView view) {
    return view.pods().isEmpty() || view.pods().values().stream().anyMatch(PodView::readsCrl);
  }

  /// The earliest expiry of the certificates in use, or empty if there are none.
  public static Optional<Instant> earliestExpiry(ClusterView view) {
    return view.secrets().values().stream()
        .flatMap(secret -> secret.keyedCertificate().stream())
        .map(keyed -> keyed.certificate().getNotAfter().toInstant())
        .min(Comparator.naturalOrder());
  }

  static boolean isForeignSecret(ClusterView view, String secret) {
    ObjectView.Key key = new ObjectView.Key("Secret", secret);
    return view.objects().stream()
        .anyMatch(object -> object.key().equals(key) && view.isForeign(object));
  }

  /// The earliest expiry among the operator's certificates that have expired, or that are past
  /// their renewal deadline while the cluster is paused; empty if there are none.
  public static Optional<Instant> overdueExpiry(ClusterView view) {
    boolean paused = view.spec().changesStopped();
    return view.secrets().entrySet().stream()
        .filter(secret -> !isForeignSecret(view, secret.getKey()))
        .flatMap(secret -> secret.getValue().keyedCertificate().stream())
        .map(KeyedCertificate::certificate)
        .filter(certificate ->
            !view.now()
                .isBefore(
                    paused
                        ? ManagedCa.renewalDeadline(certificate)
                        : certificate.getNotAfter().toInstant()))
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder());
  }
}
