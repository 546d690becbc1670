/// **crd.v1alpha1 — the Java model of the custom resources.**
///
/// The CRDs of `StoreCluster`, `StoreTask` and `StoreBackup` are generated from these classes, with
/// one record for each object in the schema. A field's `@JsonPropertyDescription` is the text that
/// `kubectl explain` and `docs/reference` show. The schema validates input with bounds, patterns and
/// CEL rules, whose messages are in [Messages].
///
/// The operator, the CLI and the end-to-end tests use this package. It depends on Kubernetes model
/// types, and must not use a Kubernetes client, a clock or the operator.
///
/// Create a record with its generated builder, such as PodSpecBuilder, or PodSpecAmountsBuilder
/// for the nested record `PodSpec.Amounts`. Copy a record with a method such as `withReplicas(5)`,
/// or with `with()`, which returns a builder. Unlike a constructor call, such code needs no change
/// when a record gains a field.
///
/// - Add a field only when the operator implements it.
/// - Give every list and string a maximum size, because the API server rejects CEL rules whose cost
///   it cannot estimate.
/// - Do not mark status fields as required.
/// - After a change, regenerate the committed CRDs: `./mvnw -pl crds test -Dcoxswain.rewrite=true`.
///
/// Start reading at [StoreCluster], then [StoreClusterSpec].
@NullMarked
package io.coxswain.crd.v1alpha1;

import org.jspecify.annotations.NullMarked;
