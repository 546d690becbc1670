package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/// Gives the status the default `observedGeneration: -1`, because Flux treats a resource without a
/// status as ready.
public final class NotObservedYet implements SchemaCustomizer.Customizer {
  @Override
  public JSONSchemaProps apply(
      JSONSchemaProps schema, String input, KubernetesSerialization serialization) {
    SchemaField.of(schema, "status")
        .setDefault(JsonNodeFactory.instance.objectNode().put("observedGeneration", -1));
    return schema;
  }
}
