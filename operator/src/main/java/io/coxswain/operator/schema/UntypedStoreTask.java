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

/// A StoreTask with its spec and status as raw JSON. [UntypedStoreCluster] explains why.
@Group(StoreCluster.GROUP)
@Version("v1alpha1")
@Kind("StoreTask")
@Singular("storetask")
@Plural("storetasks")
public final class UntypedStoreTask extends CustomResource<JsonNode, JsonNode>
    implements Namespaced {
  private static final long serialVersionUID = 1L;
}
