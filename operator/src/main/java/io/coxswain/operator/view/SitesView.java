package io.coxswain.operator.view;

import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.MemberCallResult;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.SiteRecord;
import java.util.Map;
import java.util.Optional;

/// The other sites, as the operator has observed them.
///
/// @param record the record that the sites share. It is current if the leader is confirmed, and
///     otherwise the newest that a member reported.
/// @param answers the status responses, by peer URL. The operator calls the members of other sites,
///     a local learner, and the URLs that local members are about to get.
/// @param remoteLeader the leader's peer port, if it is in another site
/// @param usedJoinSecret whether the other sites responded only to the certificate of `spec.site.join`
/// @param minAvailable the `minAvailable` of this site's PDB; empty until Kubernetes has processed
///     the PDB's latest change
public record SitesView(
    Optional<SiteRecord> record,
    Map<String, MemberCallResult<MemberReport>> answers,
    Optional<Endpoint> remoteLeader,
    boolean usedJoinSecret,
    Optional<Integer> minAvailable) {
  /// The view of a cluster without `spec.site`.
  public static final SitesView NONE =
      new SitesView(Optional.empty(), Map.of(), Optional.empty(), false, Optional.empty());

  public SitesView {
    answers = Map.copyOf(answers);
  }

  public MemberCallResult<MemberReport> responseAt(String peerUrl) {
    return answers.getOrDefault(peerUrl, new MemberCallResult.NotAsked<>("it was not queried"));
  }

  /// A member's report; empty if the member did not respond at a peer URL.
  public Optional<MemberReport> report(MemberId member) {
    return answers.values().stream()
        .flatMap(answer -> answer.response().stream())
        .filter(report -> report.memberId().equals(member))
        .findFirst();
  }
}
