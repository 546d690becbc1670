package io.coxswain.server.limits.fairness;

/// The requests that share one queue: those of a tenant, a user or a connection.
///
/// @param owner identifies the tenant, user or connection; compared with `equals`
/// @param weight this flow's share relative to the other flows that have requests waiting; at least
///     1
public record Flow(Object owner, int weight) {}
