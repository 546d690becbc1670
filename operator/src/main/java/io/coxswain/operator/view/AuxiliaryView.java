package io.coxswain.operator.view;

import com.google.protobuf.MessageLite;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Backups, restore, import and replication, as far as a cluster has to do with them.
///
/// @param backups its own StoreBackups, and those that it is to be restored from; empty: they are not known
public record AuxiliaryView(List<AuxiliaryPodView> pods, Optional<List<BackupView>> backups) {
  /// Of a cluster that has none.
  public static final AuxiliaryView NONE = new AuxiliaryView(List.of(), Optional.empty());

  /// Kubernetes keeps evicted pods indefinitely. An older eviction does not explain a present problem.
  private static final Duration EVICTION_REPORTED_FOR = Duration.ofHours(1);

  /// One of their pods.
  ///
  /// @param phase the pod's phase, except that a restore has succeeded as soon as its own container has
  /// @param words why it doesn't run, or what it said when it last ended; may be empty
  /// @param unchangedFor the time since it was created, or since one of its conditions last changed
  /// @param report what it answers; empty: nothing
  public record AuxiliaryPodView(
      AuxiliaryPod kind,
      PodView pod,
      String phase,
      String words,
      Duration unchangedFor,
      Optional<MessageLite> report) {
    /// Whether it will never run again.
    public boolean hasEnded() {
      return hasSucceeded() || wasEvicted();
    }

    /// Whether its node has stopped it. A container that merely fails is restarted, so its pod never fails.
    public boolean wasEvicted() {
      return phase.equals("Failed");
    }

    public boolean hasSucceeded() {
      return phase.equals("Succeeded");
    }

    public <R> Optional<R> report(Class<R> type) {
      return report.map(type::cast);
    }
  }

  public Stream<AuxiliaryPodView> of(AuxiliaryPod kind) {
    return pods.stream().filter(pod -> pod.kind() == kind);
  }

  /// The pod of a Deployment that is to stay.
  public Optional<AuxiliaryPodView> staying(AuxiliaryPod kind) {
    return of(kind).filter(found -> !found.pod().deleting() && !found.hasEnded()).findFirst();
  }

  /// Why that one does not answer.
  public String silence(AuxiliaryPod kind, ClusterNames names) {
    return staying(kind)
            .map(AuxiliaryPodView::words)
            .filter(words -> !words.isEmpty())
            .orElse(
                "its pod is not responding yet; if this persists, run kubectl -n %s describe deployment,pod -l %s=%s"
                    .formatted(names.namespace(), AuxiliaryPod.OF_LABEL, names.name()))
        + recentEviction(kind);
  }

  /// A clause to append to a message, with the latest eviction of such a pod; empty if there was none recently.
  public String recentEviction(AuxiliaryPod kind) {
    return of(kind)
        .filter(AuxiliaryPodView::wasEvicted)
        .filter(found -> found.unchangedFor().compareTo(EVICTION_REPORTED_FOR) < 0)
        .min(Comparator.comparing(AuxiliaryPodView::unchangedFor))
        .map(found -> "; " + found.words())
        .orElse("");
  }
}
