/// **schema — parses custom resources that the API server may not have validated.**
///
/// Job: hold StoreClusters, StoreTasks and StoreBackups as raw JSON, validate them against the CRDs that the operator was built with, and
/// convert them to typed records. [CrdCheck] detects an installed CRD that is older than the operator.
/// May use: the CRD records, `view`, and the Kubernetes client to read the published schema.
/// Used by: `observe`, `resource`, `controller`, `Main` and the CLI.
/// Invariants: one malformed resource cannot break a list or a watch for the others. Parsing never throws: invalid spec fields are
/// reported, and invalid status fields are dropped.
/// Start reading at: [StoreClusterReader], then [SchemaCheck].
@NullMarked
package io.coxswain.operator.schema;

import org.jspecify.annotations.NullMarked;
