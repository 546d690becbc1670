package io.coxswain.crd.v1alpha1;

import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/// Limits the length of each item in a list of pod names, which the generator's `@Size` cannot do.
/// The customizer's input is the list's name.
public final class ListOfNames implements SchemaCustomizer.Customizer {
  private static final long CHARACTERS_MAX = 64;

  @Override
  public JSONSchemaProps apply(
      JSONSchemaProps schema, String name, KubernetesSerialization serialization) {
    SchemaField.of(schema, name).getItems().getSchema().setMaxLength(CHARACTERS_MAX);
    return schema;
  }
}
