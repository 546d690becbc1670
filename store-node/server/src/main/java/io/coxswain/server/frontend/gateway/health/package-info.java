/// **The health probes and status pages of a member.**
///
/// Serves `/health`, `/livez`, `/readyz`, `/version`, `/metrics` and `/debug/vars`.
///
/// Start reading at `MemberHealth`, then `ProbeHandler`.
@NullMarked
package io.coxswain.server.frontend.gateway.health;

import org.jspecify.annotations.NullMarked;
