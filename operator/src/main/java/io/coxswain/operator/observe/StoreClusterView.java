package io.coxswain.operator.observe;

import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.schema.StoreClusterReader;
import io.coxswain.operator.schema.UntypedStoreCluster;
import io.coxswain.operator.view.UserAnnotations;
import java.util.Optional;

/// The observed StoreCluster resource, without its other objects.
///
/// @param spec the parsed spec and its validation errors
/// @param status the part of the status that could be parsed
/// @param annotations the user's requests made through annotations
record StoreClusterView(
    String uid,
    long generation,
    String resourceVersion,
    StoreClusterReader.Reading spec,
    StoreClusterStatus status,
    UserAnnotations annotations) {
  static StoreClusterView of(UntypedStoreCluster cluster, StoreClusterStatus status) {
    return new StoreClusterView(
        cluster.getMetadata().getUid(),
        Optional.ofNullable(cluster.getMetadata().getGeneration()).orElse(0L),
        cluster.getMetadata().getResourceVersion(),
        StoreClusterReader.parseSpec(cluster.getSpec()),
        status,
        Views.annotations(cluster));
  }
}
