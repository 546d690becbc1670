package io.coxswain.operator.resource;

import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.operator.observe.KubernetesObserver;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Builds the metadata (names, labels and owner references) of a cluster's objects.
public final class Ownership {
  /// The annotation with the hash of the last applied content. It lets the operator skip writes of
  /// unchanged objects.
  public static final String APPLIED_HASH_ANNOTATION = "coxswain.dev/applied";

  /// Tells the observer how to read the applied hash and the genesis ConfigMap. It is defined here
  /// because the CLI needs it too and cannot load the controller.
  public static final KubernetesObserver.ObjectFormats FORMATS =
      new KubernetesObserver.ObjectFormats(APPLIED_HASH_ANNOTATION, ConfigMaps::parseGenesis);

  /// The standard instance label. Argo CD tracks objects by it, and prunes a labelled object that
  /// has no owner and is not in Git.
  static final String INSTANCE_LABEL = "app.kubernetes.io/instance";

  private Ownership() {}

  static ObjectMeta metadata(ClusterView view, String name) {
    return new ObjectMetaBuilder()
        .withNamespace(view.names().namespace())
        .withName(name)
        .withLabels(labels(view.names()))
        .withOwnerReferences(owner(view))
        .build();
  }

  /// The metadata of a Secret. Like a PVC, the Secret has an owner reference only under
  /// `whenDeleted: Delete`.
  static ObjectMeta retainedMetadata(ClusterView view, String name) {
    return metadata(view, name)
        .edit()
        .withLabels(retainedLabels(view))
        .withOwnerReferences(
            view.spec().storage().goesWithTheCluster() ? List.of(owner(view)) : List.of())
        .build();
  }

  /// Labels of an object that may outlive its StoreCluster.
  static Map<String, String> retainedLabels(ClusterView view) {
    Map<String, String> labels = labels(view.names());
    labels.remove(INSTANCE_LABEL);
    labels.put(ClusterNames.OWNER_UID_LABEL, view.uid());
    return labels;
  }

  /// The labels of a cluster's objects and pods, including the selector labels.
  static Map<String, String> labels(ClusterNames names) {
    Map<String, String> labels = new TreeMap<>(names.selector());
    labels.put("app.kubernetes.io/name", "coxswain-store");
    labels.put(INSTANCE_LABEL, names.name());
    labels.put("app.kubernetes.io/managed-by", "coxswain-operator");
    return labels;
  }

  /// A controller reference to the StoreCluster, so that the object is garbage-collected with it.
  public static OwnerReference owner(ClusterView view) {
    return new OwnerReferenceBuilder()
        .withApiVersion(StoreCluster.GROUP + "/v1alpha1")
        .withKind("StoreCluster")
        .withName(view.names().name())
        .withUid(view.uid())
        .withController(true)
        .build();
  }
}
