/// **The production implementations of the interfaces in `world`.**
///
/// Provides real files, the system's clocks and the system's randomness.
///
/// One process at a time holds the lock on a data directory. A write is durable once `sync` has returned, and a failed `sync` is never retried.
///
/// Start reading at `FileDisk`.
@NullMarked
package io.coxswain.server.base.platform;

import org.jspecify.annotations.NullMarked;
