package io.coxswain.operator.certificate;

import io.coxswain.certificates.CertificateTemplate;
import io.coxswain.certificates.CertificateTemplate.Usage;
import io.coxswain.certificates.Issuer;
import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.assess.Durations;
import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.user.Logins;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.Plane;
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
/// for renewal, lists the wrong hosts or comes from a replaced CA. Members and clients have
/// separate CAs, so that a client certificate is not accepted on the peer port. The members'
/// certificates may also be copies of [ProvidedCertificates].
public final class Certificates {
  /// Renewal starts with a third of this left, before members warn about expiry at 30 days.
  private static final Duration LIFETIME = Duration.ofDays(120);

  private static final Duration TRUST_DELAY = Duration.ofDays(7);

  private final ClusterView view;
  private final Duration trustDelay;
  private final Authority members;
  private final Authority clients;

  private Certificates(ClusterView view) {
    ClusterNames names = view.names();
    this.view = view;
    this.trustDelay = trustDelay(view);
    this.members =
        authority(names.memberAuthoritySecret(), names.clientSecret(), names.peerSecret());
    this.clients = authority(names.clientAuthoritySecret(), names.serverSecret());
  }

  private static Duration trustDelay(ClusterView view) {
    TlsSpec tls = Objects.requireNonNullElse(view.spec().tls(), TlsSpec.STANDARD);
    return Durations.of(tls.authorityTrustDelay(), TRUST_DELAY);
  }

  private Authority authority(String secret, String... witnesses) {
    return Authority.of(
        secret,
        present(secret),
        Stream.of(witnesses).flatMap(name -> present(name).stream()).toList(),
        trustDelay,
        view.now());
  }

  private Optional<SecretView> present(String secret) {
    return Optional.ofNullable(view.secrets().get(secret));
  }

  /// The desired Secrets by name. The map is empty if the cluster has no TLS, or if a required
  /// Secret is unreadable or not owned by the cluster.
  public static SortedMap<String, SecretView> desired(ClusterView view) {
    if (!areUsed(view) || isObstructed(view)) {
      return new TreeMap<>();
    }
    return new Certificates(view).secrets();
  }

  /// Whether the cluster needs certificates. After `spec.tls` is removed, existing ones are needed
  /// until the members stop accepting TLS.
  private static boolean areUsed(ClusterView view) {
    return view.spec().tls() != null
        || (!view.secrets().isEmpty() && Encryption.wanted(view).takesTls());
  }

  /// Whether a required Secret is unreadable or not owned by the cluster, which makes the others
  /// useless. A user's Secret does not count, because it affects only that user.
  private static boolean isObstructed(ClusterView view) {
    return view.unreadable().keySet().stream().anyMatch(key -> isNeeded(view, key))
        || view.objects().stream()
            .filter(object -> isNeeded(view, object.key()))
            .anyMatch(view::isForeign);
  }

  private static boolean isNeeded(ClusterView view, ObjectView.Key object) {
    return object.kind().equals("Secret") && !view.names().isOptional(object);
  }

  private SortedMap<String, SecretView> secrets() {
    ClusterNames names = view.names();
    SortedMap<String, SecretView> desired = new TreeMap<>();
    desired.put(names.memberAuthoritySecret(), members.content());
    desired.put(names.clientAuthoritySecret(), clients.content());
    boolean stored =
        desired.entrySet().stream()
            .allMatch(entry -> present(entry.getKey()).equals(Optional.of(entry.getValue())));
    if (stored) {
      memberCertificate(Plane.PEER)
          .ifPresent(peer ->
              desired.put(
                  names.peerSecret(), complete(peer.shown(), peer.issuers(), peer.entries())));
      memberCertificate(Plane.SERVER)
          .ifPresent(server -> {
            desired.put(
                names.serverSecret(),
                complete(server.shown(), clientAuthorities(), server.entries()));
            putClients(desired, server.issuers());
          });
    }
    desired.replaceAll((name, content) -> SiteTrust.extend(view, name, content));
    return desired;
  }

  /// The members' server or peer certificate.
  ///
  /// @param issuers the CAs that verifiers of the certificate must trust, as PEM
  /// @param entries the stored state of a [Rollover]; empty while only the operator's CA is
  ///     involved
  private record MemberCertificate(SecretView shown, String issuers, Map<String, String> entries) {}

  /// Returns empty if the configured source has never provided a usable certificate.
  private Optional<MemberCertificate> memberCertificate(Plane plane) {
    String secret = plane.mountedSecret(view.names());
    if (plane.source(view.spec()).isPresent()) {
      return rolledOver(plane, ProvidedCertificates.usable(view, plane));
    }
    CertificateProfile profile = CertificateProfile.of(view, plane);
    SecretView own = signed(secret, members, template(owner(), profile.hosts(), profile.usages()));
    boolean returning =
        present(secret)
            .flatMap(Rollover::in)
            .filter(found -> !members.trusted().containsAll(found.trusted()))
            .isPresent();
    return returning
        ? rolledOver(plane, Optional.of(complete(own, members.bundle(), Map.of())))
        : Optional.of(new MemberCertificate(own, members.bundle(), Map.of()));
  }

  /// @param wanted the certificate to move to, or empty to keep the current one
  private Optional<MemberCertificate> rolledOver(Plane plane, Optional<SecretView> wanted) {
    ClusterNames names = view.names();
    List<X509Certificate> published =
        trustedBy(plane == Plane.SERVER ? names.clientSecret() : names.peerSecret());
    return present(plane.mountedSecret(names))
        .filter(there -> there.keyed().isPresent())
        .map(
            there -> Rollover.in(there).orElseGet(() -> Rollover.settled(there, members.trusted())))
        .map(state ->
            wanted
                .map(next -> state.towards(next, published, trustDelay, view.now()))
                .orElse(state))
        .or(() -> wanted.map(first -> Rollover.settled(first, first.trusted())))
        .map(state ->
            new MemberCertificate(state.shown(), Chains.pem(state.trusted()), state.entries()));
  }

  private List<X509Certificate> trustedBy(String secret) {
    return present(secret).map(SiteTrust::own).orElse(List.of());
  }

  /// The CA bundle that verifies clients: the operator's client CA plus the user's CAs. While the
  /// user's Secret is unusable, its last known CAs are kept.
  private String clientAuthorities() {
    ClusterNames names = view.names();
    List<X509Certificate> more =
        ProvidedCertificates.clientAuthorities(view)
            .orElseGet(() ->
                trustedBy(names.serverSecret()).stream()
                    .filter(one -> !Authority.isCalled(names.clientAuthoritySecret(), one))
                    .toList());
    return clients.bundle() + Chains.pem(more);
  }

  /// @param issuers the CAs of the members' server certificate, as PEM
  private void putClients(Map<String, SecretView> desired, String issuers) {
    ClusterNames names = view.names();
    desired.put(names.clientSecret(), client(names.clientSecret(), owner(), issuers, Map.of()));
    desired.put(
        names.operatorSecret(),
        client(names.operatorSecret(), "CN=" + UserSpec.ROOT, issuers, Map.of()));
    for (UserSpec user : view.spec().wantedUsers()) {
      String secret = names.userSecret(user.name());
      String subject = user.hasPassword() ? owner() : "CN=" + user.name();
      Logins.entries(view, user)
          .ifPresent(login -> desired.put(secret, client(secret, subject, issuers, login)));
    }
  }

  private SecretView client(
      String secret, String subject, String issuers, Map<String, String> login) {
    return complete(
        signed(secret, clients, template(subject, List.of(), Set.of(Usage.CLIENT))),
        issuers,
        login);
  }

  /// A subject without a common name. The store would treat a common name as a username, and reject
  /// clients that log in with a password.
  private String owner() {
    return "O=" + view.names().name();
  }

  private CertificateTemplate template(String subject, List<String> hosts, Set<Usage> usages) {
    Instant now = view.now();
    return new CertificateTemplate(
        subject, hosts, usages, now.minus(Authority.SKEW), now.plus(LIFETIME));
  }

  /// Returns the Secret's certificate and key if they can be kept, and otherwise issues new ones.
  private SecretView signed(String secret, Authority signer, CertificateTemplate template) {
    return present(secret)
        .filter(
            there -> there.keyed().filter(keyed -> mayStay(keyed, signer, template)).isPresent())
        .orElseGet(() -> {
          KeyedCertificate made = Issuer.issue(signer.signer(), template);
          return new SecretView(made.certificatePem(), made.keyPem(), signer.bundle());
        });
  }

  private static SecretView complete(SecretView shown, String trusted, Map<String, String> more) {
    SecretView complete =
        new SecretView(shown.entry(SecretView.CERTIFICATE), shown.entry(SecretView.KEY), trusted)
            .with(more);
    // Reuse the existing instance if nothing changed, so that it is not parsed again.
    return shown.equals(complete) ? shown : complete;
  }

  private boolean mayStay(KeyedCertificate there, Authority signer, CertificateTemplate template) {
    Instant now = view.now();
    if (!signer.vouchesFor(there.certificate()) || !template.describes(there.certificate())) {
      return false;
    }
    boolean fresh =
        signer.hasSigned(there.certificate()) && !Authority.isOld(there.certificate(), now);
    boolean urgent = !now.isBefore(Authority.lastMoment(there.certificate()));
    return fresh || (!signer.isKnown(trustDelay, now) && !urgent);
  }

  /// The earliest time at which the members switch to a certificate that is waiting for its CA's
  /// trust delay, or empty if none is waiting.
  public static Optional<Instant> nextRollover(ClusterView view) {
    return Stream.of(Plane.values())
        .flatMap(plane -> Stream.ofNullable(view.secrets().get(plane.mountedSecret(view.names()))))
        .flatMap(
            secret -> Rollover.in(secret).flatMap(state -> state.due(trustDelay(view))).stream())
        .min(Comparator.naturalOrder());
  }

  /// Whether a certificate that cert-manager or the user must renew is about to expire.
  public static boolean renewalIsOverdue(ClusterView view, Plane plane) {
    return plane
        .source(view.spec())
        .map(_ -> view.secrets().get(plane.mountedSecret(view.names())))
        .flatMap(SecretView::keyed)
        .filter(shown -> !view.now().isBefore(Authority.lastMoment(shown.certificate())))
        .isPresent();
  }

  /// The Secrets that still have to be created, excluding those of users.
  public static List<String> missing(ClusterView view) {
    return areUsed(view)
        ? view.names().secrets().stream()
            .filter(name -> !view.secrets().containsKey(name) || isForeign(view, name))
            .toList()
        : List.of();
  }

  /// The earliest expiry of the certificates in use, or empty if there are none.
  public static Optional<Instant> end(ClusterView view) {
    return view.secrets().values().stream()
        .flatMap(secret -> secret.keyed().stream())
        .map(keyed -> keyed.certificate().getNotAfter().toInstant())
        .min(Comparator.naturalOrder());
  }

  private static boolean isForeign(ClusterView view, String secret) {
    ObjectView.Key key = new ObjectView.Key("Secret", secret);
    return view.objects().stream()
        .anyMatch(object -> object.key().equals(key) && view.isForeign(object));
  }

  /// When the first of the operator's own certificates expires, if it has expired or will soon because renewal is paused.
  public static Optional<Instant> unrenewed(ClusterView view) {
    boolean paused = view.spec().changesStopped();
    return view.secrets().entrySet().stream()
        .filter(secret -> !isForeign(view, secret.getKey()))
        .flatMap(secret -> secret.getValue().keyed().stream())
        .map(KeyedCertificate::certificate)
        .filter(certificate ->
            !view.now()
                .isBefore(
                    paused
                        ? Authority.lastMoment(certificate)
                        : certificate.getNotAfter().toInstant()))
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder());
  }
}
