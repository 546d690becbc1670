package io.coxswain.operator.view;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The kinds of pod that work for a cluster without being members. They lack its label, so that no Service and no budget counts them.
public enum AuxiliaryPod {
  BACKUP,
  RESTORE,
  IMPORT,
  REPLICATOR;

  /// Names their cluster.
  public static final String OF_LABEL = "coxswain.dev/helper-of";

  /// Names their kind.
  public static final String KIND_LABEL = "app.kubernetes.io/component";

  /// As labels and names have it.
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Of its Deployment, and of whatever else it has.
  public String objectName(ClusterNames names) {
    return names.name() + "-" + word();
  }

  /// The key of its Deployment.
  public ObjectView.Key deployment(ClusterNames names) {
    return new ObjectView.Key("Deployment", objectName(names));
  }

  public Map<String, String> selector(ClusterNames names) {
    return Map.of(OF_LABEL, names.name(), KIND_LABEL, word());
  }

  /// Whether an object is a helper's. The members run on without it.
  public static boolean owns(ClusterNames names, ObjectView.Key object) {
    return Stream.of(values())
        .anyMatch(helper -> object.name().startsWith(helper.objectName(names)));
  }
}
