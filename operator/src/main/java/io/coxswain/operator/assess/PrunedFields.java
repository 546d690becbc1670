package io.coxswain.operator.assess;

import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Explains why the operator leaves a cluster alone whose spec an older CRD has pruned.
public final class PrunedFields {
  private PrunedFields() {}

  /// Empty if no field was pruned. The CRD's rules look for a field's name in this message, and
  /// then accept that field on an existing cluster.
  public static Optional<String> describe(ClusterView view) {
    List<String> pruned = view.specFields().pruned();
    if (pruned.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "an older CRD has pruned %s, so the operator makes no changes to this cluster. Run kubectl apply --server-side --force-conflicts -f helm/coxswain/crds, restart the operator, and apply the StoreCluster's manifest again. To continue without these fields, run: kubectl -n %s annotate service %s %s-"
            .formatted(
                pruned.stream()
                    .filter(field ->
                        pruned.stream().noneMatch(parent -> field.startsWith(parent + ".")))
                    .collect(Collectors.joining(", ")),
                view.names().namespace(),
                view.names().peerService(),
                ClusterNames.SPEC_FIELDS_ANNOTATION));
  }
}
