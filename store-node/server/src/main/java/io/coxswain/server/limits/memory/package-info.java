/// **The memory budget of a member and its accounting.**
///
/// `MemoryPlan` divides the memory limit once, at startup. `Ledger` counts the bytes in use in each `Share`. The package uses no clocks or threads.
///
/// The heap shares together leave a quarter of the heap to the garbage collector, and a share with nothing in use counts 0 bytes. `/metrics` reports the use,
/// peak and limit of each share (`coxswain_memory_share_*`), and the parts outside the heap (`coxswain_memory_part_*`).
///
/// Clients share each pool by `Holder`, which is a user, or a connection if authentication is disabled. `Holdings` finds the largest holder,
/// `FairPool` rejects or evicts that holder first, and in a `FairQueue` holders take turns.
///
/// Start reading at `MemoryPlan`.
@NullMarked
package io.coxswain.server.limits.memory;

import org.jspecify.annotations.NullMarked;
