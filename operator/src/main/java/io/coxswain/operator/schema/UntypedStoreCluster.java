package io.coxswain.operator.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/// A StoreCluster with its spec and status as raw JSON. The API server may hold resources that this
/// operator's schema never validated, and a single one that fails to deserialize would break a
/// typed list or watch for all namespaces. [StoreClusterReader] deserializes each resource
/// separately.
@Group(StoreCluster.GROUP)
@Version("v1alpha1")
@Kind("StoreCluster")
@Singular("storecluster")
@Plural("storeclusters")
public final class UntypedStoreCluster extends CustomResource<JsonNode, JsonNode>
    implements Namespaced {
  private static final long serialVersionUID = 1L;
}
