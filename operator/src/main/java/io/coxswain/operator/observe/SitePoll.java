package io.coxswain.operator.observe;

import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.operator.assess.SiteConflicts;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.ReadProof;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.SiteUrls;
import io.coxswain.operator.view.SitesView;
import io.coxswain.operator.view.StoreAccess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Polls the members of the other sites at their peer URLs, and confirms the leader, which may be
/// in any site.
final class SitePoll {
  private final MemberPoll members;
  private final ClusterView view;
  private final MemberPoll.Known known;

  private SitePoll(MemberPoll members, ClusterView view) {
    this.members = members;
    this.view = view;
    this.known = MemberPoll.Known.of(view.annotations(), view.status(), view.memory());
  }

  /// Adds the leader and the other sites to a view that so far holds only the responses of this
  /// site's pods.
  ///
  /// @param minAvailable see [SitesView]
  static ClusterView addLeaderAndSites(
      MemberPoll members, ClusterView local, Optional<Integer> minAvailable) {
    return new SitePoll(members, local).poll(minAvailable);
  }

  /// A member that responded.
  private record Responder(String name, MemberReport report, Endpoint endpoint, boolean remote) {}

  /// The result of calling peer URLs with one certificate.
  private record Round(
      Map<String, MemberCallResult<MemberReport>> answers, List<Responder> remote) {}

  private ClusterView poll(Optional<Integer> minAvailable) {
    List<Responder> responders = new ArrayList<>(localResponders());
    Round round =
        pollWithCertificate(
            Optional.ofNullable(view.secrets().get(view.names().peerSecret())), responders);
    Optional<SecretView> joinSecret =
        CertificateSources.joinSecret(view.spec()).map(view.sources().secrets()::get);
    boolean usedJoinSecret = false;
    if (round.remote().isEmpty() && joinSecret.isPresent()) {
      Round second = pollWithCertificate(joinSecret, responders);
      usedJoinSecret = !second.remote().isEmpty();
      round = usedJoinSecret ? second : round;
    }
    responders.addAll(round.remote());

    Optional<Responder> leader =
        responders.stream()
            .filter(one -> one.report().raft().leading())
            .max(Comparator.comparing(Responder::report, known.leaderOrder()));
    Optional<SiteRecord> confirmed = leader.flatMap(this::readConfirmedRecord);
    Optional<SiteRecord> record =
        confirmed.or(() ->
            responders.stream()
                .map(one -> one.report().forSites().record())
                .max(Comparator.comparingLong(SiteRecord::version)));
    SitesView sites =
        new SitesView(
            record,
            round.answers(),
            leader.filter(Responder::remote).map(Responder::endpoint),
            usedJoinSecret,
            minAvailable);
    ClusterView leaderless = view.withLeader(Optional.empty()).withSites(sites);
    // If another StoreCluster already uses this site's name, report no leader. Otherwise that
    // StoreCluster's members would be mistaken for local members.
    return SiteConflicts.describeNameConflict(leaderless).isPresent()
        ? leaderless
        : leaderless.withLeader(
            leader.map(one ->
                members.leaderView(
                    one.name(), one.report(), confirmed.map(_ -> one.endpoint()), known)));
  }

  private List<Responder> localResponders() {
    List<Responder> found = new ArrayList<>();
    for (PodView pod : view.pods().values()) {
      view.report(pod.name())
          .flatMap(report ->
              members
                  .endpoint(view.storeAccess(), pod)
                  .map(endpoint -> new Responder(pod.name(), report, endpoint, false)))
          .ifPresent(found::add);
    }
    return found;
  }

  /// Polls the peer URLs with one certificate. Nothing is polled during a quorum recovery, which
  /// abandons the other sites.
  private Round pollWithCertificate(Optional<SecretView> certificate, List<Responder> local) {
    Round round = new Round(new HashMap<>(), new ArrayList<>());
    if (certificate.isEmpty() || view.status().openRecovery().isPresent()) {
      return round;
    }
    Set<String> urls = urlsListedBy(local);
    Sites.remoteMembers(view).forEach(member -> urls.add(member.peerURL()));
    if (local.isEmpty()) {
      view.site().map(SiteSpec::join).ifPresent(join -> urls.addAll(join.endpoints()));
    }
    pollUrls(urls, certificate.get(), round);
    // Poll a second time, because the leader may appear only in the member lists that the remote
    // members have just returned.
    pollUrls(urlsListedBy(round.remote()), certificate.get(), round);
    return round;
  }

  private Set<String> urlsListedBy(List<Responder> responders) {
    return responders.stream()
        .map(one -> one.report().membership())
        .max(Comparator.comparingLong(MemberReport.Membership::index))
        .stream()
        .flatMap(list -> list.members().stream())
        .filter(MemberReport.Listed::hasStarted)
        .flatMap(member ->
            view.podOf(member)
                .map(pod -> unverifiedUrls(pod, member))
                .orElseGet(() -> member.peerUrls().stream().limit(1)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// The peer URLs of a local member that the operator must test: the URL from the spec if the
  /// member does not have it yet, and the current URL if the member is a learner.
  private Stream<String> unverifiedUrls(String pod, MemberReport.Listed member) {
    return Stream.concat(
        Stream.of(SiteUrls.desiredUrl(view, pod)).filter(url -> !member.peerUrls().contains(url)),
        member.peerUrls().stream().limit(1).filter(_ -> member.learner()));
  }

  private void pollUrls(Set<String> urls, SecretView certificate, Round round) {
    long electionMillis =
        Optional.ofNullable(view.status().timing()).map(TimingStatus::electionMillis).orElse(0);
    Map<String, Endpoint> endpoints = new TreeMap<>();
    urls.stream()
        .filter(url -> !round.answers().containsKey(url))
        .forEach(url ->
            StoreAccess.peerEndpoint(url, certificate)
                .ifPresent(endpoint -> endpoints.put(url, endpoint)));
    members
        .pollPeers(endpoints, electionMillis)
        .forEach((url, received) -> {
          MemberCallResult<MemberReport> answer = rejectOtherCluster(received);
          round.answers().put(url, answer);
          answer
              .response()
              .filter(report -> !isLocal(report))
              .ifPresent(report ->
                  round
                      .remote()
                      .add(
                          new Responder(
                              report.name(),
                              report,
                              Objects.requireNonNull(endpoints.get(url)),
                              true)));
        });
  }

  private boolean isLocal(MemberReport report) {
    return view.report(report.name())
        .filter(own -> own.memberId().equals(report.memberId()))
        .isPresent();
  }

  private MemberCallResult<MemberReport> rejectOtherCluster(MemberCallResult<MemberReport> answer) {
    return answer
        .response()
        .map(report -> report.clusterId().toString())
        .filter(id -> !known.clusterId().orElse(id).equals(id))
        .<MemberCallResult<MemberReport>>map(id ->
            new MemberCallResult.Refused<>(
                MemberCallResult.Refusal.OTHER, "it belongs to another cluster, " + id))
        .orElse(answer);
  }

  /// Reads the current site record from the leader. Returns empty if the read does not confirm that
  /// a quorum still follows this leader.
  private Optional<SiteRecord> readConfirmedRecord(Responder leader) {
    MemberReport report = leader.report();
    if (report.featureLevel().supported() < SiteRecord.FEATURE_LEVEL) {
      return Optional.of(report.forSites().record())
          .filter(_ -> members.confirmLeader(report, leader.endpoint()));
    }
    return members
        .clientFor(report)
        .readSites(leader.endpoint())
        .response()
        .filter(read ->
            new ReadProof(new MemberId(read.getMemberId()), read.getTerm()).confirms(report))
        .map(read -> SiteRecord.of(read.getRecord(), report.clusterId()));
  }
}
