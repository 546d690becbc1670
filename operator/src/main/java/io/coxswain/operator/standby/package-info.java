/// **standby — the safety checks of one cluster in a pair of a primary and a standby.**
///
/// Job: check a bootstrap, a planned promotion and the copied certificate, from the view alone.
/// Invariant: a cluster that has never responded delays a bootstrap only for a bounded time.
/// Start reading at: [BootstrapGate].
@NullMarked
package io.coxswain.operator.standby;

import org.jspecify.annotations.NullMarked;
