package io.coxswain.crd.v1alpha1;

import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/// Restricts the quantity that the customizer's input names to a positive size, such as `200Mi`. A CEL rule cannot do this inside a list: the
/// API server estimates its cost for a string of unbounded length in every entry.
public final class ByteQuantity implements SchemaCustomizer.Customizer {
  /// Excludes `200m`, which Kubernetes reads as a fifth of a byte, other fractions without a unit, and sizes beyond 63 bits.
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
