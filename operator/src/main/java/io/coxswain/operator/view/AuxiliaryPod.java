package io.coxswain.operator.view;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The kinds of auxiliary pod, which work for a cluster without being members. They lack the
/// cluster label, so that the members' Services and PDB do not select them.
public enum AuxiliaryPod {
  BACKUP,
  RESTORE,
  IMPORT,
  REPLICATOR;

  /// The label that holds the name of an auxiliary pod's cluster.
  public static final String OF_LABEL = "coxswain.dev/helper-of";

  /// The label that holds an auxiliary pod's kind.
  public static final String KIND_LABEL = "app.kubernetes.io/component";

  /// The kind as it appears in labels and object names.
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// The name of this auxiliary pod's Deployment and of its other objects.
  public String objectName(ClusterNames names) {
    return names.name() + "-" + label();
  }

  /// The key of this auxiliary pod's Deployment.
  public ObjectView.Key deploymentKey(ClusterNames names) {
    return new ObjectView.Key("Deployment", objectName(names));
  }

  public Map<String, String> selector(ClusterNames names) {
    return Map.of(OF_LABEL, names.name(), KIND_LABEL, label());
  }

  /// Whether an object belongs to an auxiliary pod. Members do not depend on such objects.
  public static boolean isAuxiliaryObject(ClusterNames names, ObjectView.Key object) {
    return Stream.of(values()).anyMatch(kind -> object.name().startsWith(kind.objectName(names)));
  }
}
