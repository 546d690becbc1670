/// **Tenants: limits and weights for users and key prefixes.**
///
/// Holds the tenants, their validation, and the counts that are local to one member. `mvcc` counts bytes and keys, `lease` counts
/// leases, and `apply` enforces the limits on them. This package must not use storage, threads or clocks.
///
/// Start reading at `Tenants`.
@NullMarked
package io.coxswain.server.limits.tenant;

import org.jspecify.annotations.NullMarked;
