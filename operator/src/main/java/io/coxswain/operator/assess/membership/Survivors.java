package io.coxswain.operator.assess.membership;

import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.ClusterView;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;

/// Finds the members from which a cluster can be recovered.
public final class Survivors {
  /// Compares logs by last term and then last index, as an election does (Raft thesis, 3.6.1).
  public static final Comparator<Map.Entry<String, MemberReport>> LONGEST_LOG =
      Comparator.comparingLong(
              (Map.Entry<String, MemberReport> one) -> one.getValue().raft().lastTerm())
          .thenComparingLong(one -> one.getValue().raft().lastIndex());

  private Survivors() {}

  /// The responding members that belong to this cluster and have its data, by pod.
  public static Map<String, MemberReport> candidates(ClusterView view) {
    String known = view.status().clusterId();
    return view.pods().keySet().stream()
        .filter(pod ->
            view.report(pod)
                .filter(report -> known == null || known.equals(report.clusterId().toString()))
                .filter(Survivors::hasJoined)
                .isPresent())
        .collect(Collectors.toMap(pod -> pod, pod -> view.report(pod).orElseThrow()));
  }

  /// Whether the member appears as started in its own member list. A newly added member has neither
  /// the data nor the member list yet.
  private static boolean hasJoined(MemberReport report) {
    return report.membership().members().stream()
        .anyMatch(member -> member.memberId().equals(report.memberId()) && member.hasStarted());
  }
}
