package io.coxswain.operator.model;

import io.coxswain.operator.view.ObjectView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A read that fails without failing the reconcile. A failed read of the StoreCluster, the StatefulSet, the genesis ConfigMap, the pods or the PVCs
/// ends the reconcile before it has planned anything, so the model leaves those out.
public record FailedRead(ObjectView.Key key) {
  public static final FailedRead NONE = list("nothing");
  public static final FailedRead TASKS = list("StoreTask");
  public static final FailedRead BACKUPS = list("StoreBackup");

  private static FailedRead list(String kind) {
    return new FailedRead(new ObjectView.Key(kind, ""));
  }

  /// Every such read of a cluster's present objects.
  public static List<FailedRead> all(ModelCluster cluster) {
    return Stream.concat(
            Stream.of(TASKS, BACKUPS),
            cluster.objects.keySet().stream()
                .filter(key -> !key.equals(ModelCluster.SET))
                .filter(key -> !key.name().equals(cluster.names.genesisConfig()))
                .sorted(Comparator.comparing(ObjectView.Key::toString))
                .map(FailedRead::new))
        .toList();
  }

  public Map<ObjectView.Key, String> unreadable() {
    return key.name().isEmpty() ? Map.of() : Map.of(key, "too many requests");
  }
}
