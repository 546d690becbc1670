package io.coxswain.crd.v1alpha1;

import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;

/// Marks a list as a map keyed by one field, so that server-side apply merges its entries. The CRD
/// generator has no annotation for this. The customizer's input has the form `LIST by KEY`, such as
/// `users by name`.
public final class ListMap implements SchemaCustomizer.Customizer {
  @Override
  public JSONSchemaProps apply(
      JSONSchemaProps schema, String listByKey, KubernetesSerialization serialization) {
    String[] words = listByKey.split(" by ", -1);
    JSONSchemaProps list = SchemaField.of(schema, words[0]);
    list.setXKubernetesListType("map");
    list.setXKubernetesListMapKeys(List.of(words[1]));
    list.getItems().getSchema().setRequired(List.of(words[1]));
    return schema;
  }
}
