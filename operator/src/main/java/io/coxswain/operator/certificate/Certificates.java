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

/// What the Secrets of a cluster with TLS should hold now: what they hold already, unless something is missing, ends soon or names other hosts than the
/// cluster has. One authority signs for members, the other for clients, so that a client's certificate opens no peer port. The members' certificates may
/// also be copies of [ProvidedCertificates].
public final class Certificates {
  /// Members warn when less than 30 days are left; a third of this is more.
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

  /// By name; empty: the cluster has no TLS, or it can't be seen what there is.
  public static SortedMap<String, SecretView> desired(ClusterView view) {
    if (!areUsed(view) || isObstructed(view)) {
      return new TreeMap<>();
    }
    return new Certificates(view).secrets();
  }

  /// Also for a while after the spec asks for none, where the Secrets can still be seen.
  private static boolean areUsed(ClusterView view) {
    return view.spec().tls() != null
        || (!view.secrets().isEmpty() && Encryption.wanted(view).takesTls());
  }

  /// Where one Secret is hidden, or somebody else's, the others would be made for nothing. That of a user is missed by that user alone.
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

  /// The members' certificate on one plane.
  ///
  /// @param issuers the authorities that those who check it are to trust, as PEM
  /// @param entries the record of a [Rollover]; empty while the operator's authority is the only one
  private record MemberCertificate(SecretView shown, String issuers, Map<String, String> entries) {}

  /// Empty: its source has never had a usable one.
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

  /// @param wanted empty: the members keep the certificate that they have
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

  /// The operator's, and the user's; those stay as they were while their Secret can't be used.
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

  /// @param issuers the authorities of the members' certificate, as PEM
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

  /// A subject without a common name: that would be taken for a user, and clients with a password of their own refused.
  private String owner() {
    return "O=" + view.names().name();
  }

  private CertificateTemplate template(String subject, List<String> hosts, Set<Usage> usages) {
    Instant now = view.now();
    return new CertificateTemplate(
        subject, hosts, usages, now.minus(Authority.SKEW), now.plus(LIFETIME));
  }

  /// The certificate and key of a Secret if they may stay, else new ones.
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
    // One that stays need not be parsed again.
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

  /// When the first certificate of another source takes over that waits for its authority to become known; empty: none waits.
  public static Optional<Instant> nextRollover(ClusterView view) {
    return Stream.of(Plane.values())
        .flatMap(plane -> Stream.ofNullable(view.secrets().get(plane.mountedSecret(view.names()))))
        .flatMap(
            secret -> Rollover.in(secret).flatMap(state -> state.due(trustDelay(view))).stream())
        .min(Comparator.naturalOrder());
  }

  /// Whether a certificate that somebody else has to renew is about to end.
  public static boolean renewalIsOverdue(ClusterView view, Plane plane) {
    return plane
        .source(view.spec())
        .map(_ -> view.secrets().get(plane.mountedSecret(view.names())))
        .flatMap(SecretView::keyed)
        .filter(shown -> !view.now().isBefore(Authority.lastMoment(shown.certificate())))
        .isPresent();
  }

  /// The Secrets that are still to be made, but for those of users.
  public static List<String> missing(ClusterView view) {
    return areUsed(view)
        ? view.names().secrets().stream()
            .filter(name -> !view.secrets().containsKey(name) || isForeign(view, name))
            .toList()
        : List.of();
  }

  /// When the first of the certificates in use ends; empty: there is none.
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
