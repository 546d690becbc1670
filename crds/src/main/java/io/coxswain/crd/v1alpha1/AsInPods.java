package io.coxswain.crd.v1alpha1;

import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;

/// Leaves the validation of an embedded Kubernetes type to the API server. The schema accepts the
/// field unchanged, including subfields that later Kubernetes versions add. It is validated when
/// the operator writes the object that uses it, such as the StatefulSet, and the status reports any
/// error. The customizer's input is the field's name.
public final class AsInPods implements SchemaCustomizer.Customizer {
  @Override
  public JSONSchemaProps apply(
      JSONSchemaProps schema, String name, KubernetesSerialization serialization) {
    JSONSchemaProps field = SchemaField.of(schema, name);
    JSONSchemaProps open = field.getItems() == null ? field : field.getItems().getSchema();
    open.setProperties(Map.of());
    open.setRequired(List.of());
    open.setXKubernetesPreserveUnknownFields(true);
    return schema;
  }
}
