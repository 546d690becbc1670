package io.coxswain.crd.v1alpha1;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;

/// Looks up the field that a customizer changes, and fails on a misspelled name.
final class SchemaField {
  private SchemaField() {}

  /// @throws IllegalArgumentException if the schema has no field of that name
  static JSONSchemaProps of(JSONSchemaProps schema, String name) {
    JSONSchemaProps field = schema.getProperties().get(name);
    if (field == null) {
      throw new IllegalArgumentException("no field in the schema called '" + name + "'");
    }
    return field;
  }
}
