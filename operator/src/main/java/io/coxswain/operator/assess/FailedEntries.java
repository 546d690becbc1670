package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.RestoreSpec.FailedEntry;
import io.coxswain.operator.view.ClusterView;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the Raft log entry at which members exit with `APPLY_FAILED`. A new volume does not help
/// such a member, because the leader would send it the same entry again.
public final class FailedEntries {
  private static final Pattern MESSAGE =
      Pattern.compile("Raft log entry (\\d{1,18}) of term (\\d{1,18}) .*\\[APPLY_FAILED]");

  private FailedEntries() {}

  /// The failed entry named in the termination messages of unready members. If the members name
  /// different entries, the result is the entry with the highest index, because one member has
  /// applied the earlier entries.
  public static Optional<FailedEntry> findReported(ClusterView view) {
    return view.pods().values().stream()
        .filter(pod -> !pod.ready())
        .flatMap(pod -> pod.lastError().stream())
        .flatMap(message -> MESSAGE.matcher(message).results())
        .map(found ->
            new FailedEntry(Long.parseLong(found.group(1)), Long.parseLong(found.group(2))))
        .max(Comparator.comparingLong(FailedEntry::index));
  }

  /// The value of `restore.from.failedEntry`, in YAML.
  public static String toYaml(FailedEntry entry) {
    return "{index: %d, term: %d}".formatted(entry.index(), entry.term());
  }
}
