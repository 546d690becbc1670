package io.coxswain.crd.v1alpha1;

import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/// Restricts a quantity field to a positive size, such as `200Mi`. The customizer's input is the
/// field's name. A CEL rule cannot do this inside a list, because the API server estimates the
/// rule's cost for a string of unbounded length in every entry.
public final class ByteQuantity implements SchemaCustomizer.Customizer {
  /// The pattern of a valid size. It rejects `200m` (which Kubernetes reads as a fifth of a byte),
  /// fractions without a unit, and sizes that overflow 63 bits.
  private static final String PATTERN =
      "^([1-9][0-9]{0,14}(Ki|k)?|([1-9][0-9]{0,5}([.][0-9]{1,3})?|0[.][0-9]{0,2}[1-9]0?)([KMGT]i|[kMGT]))$";

  @Override
  public JSONSchemaProps apply(
      JSONSchemaProps schema, String name, KubernetesSerialization serialization) {
    JSONSchemaProps field = SchemaField.of(schema, name);
    field.setPattern(PATTERN);
    field.setMinimum(1.0);
    return schema;
  }
}
