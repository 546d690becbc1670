/// **The memory budget of a member and its accounting.**
///
/// `MemoryPlan` divides the memory limit once, at startup. `Ledger` counts the bytes in use in each
/// `Share`. The package starts no threads.
///
/// The heap shares together leave a quarter of the heap to the garbage collector, and a share with
/// nothing in use counts 0 bytes. `/metrics` reports the use, peak and limit of each share
/// (`coxswain_memory_share_*`), and the parts outside the heap (`coxswain_memory_part_*`).
///
/// Clients share each pool by `Holder`, which is a user, or a connection if authentication is
/// disabled. `UsageByHolder` finds the largest holder, and in a `FairQueue` holders take turns. A full
/// `FairPool` rejects or evicts the largest holder. A full `WaitingPool` queues requests.
///
/// | Pool | Owner | Size | When it is full |
/// |---|---|---|---|
/// | Connections | `ConnectionLimit` | Client memory: what the key index leaves free | Closes a connection of the largest holder, or the new one |
/// | Streams; waiting calls | `StreamBudget` | 1/4 to 1/2 of client memory each | `FairPool` |
/// | Anonymous streams | `StreamBudget` | 1/32 of client memory | `FairPool` |
/// | Large incoming requests | `InboundBudget` | 1/2 of `REQUESTS` | `WaitingPool` |
/// | Small incoming requests | `InboundBudget` | The rest of `REQUESTS` | Rejects stalled requests, then the largest holder's |
/// | Requests of open calls | `InboundBudget` | 3/2 of `REQUESTS` | `FairPool` |
/// | Small responses; large responses | `ResponseBudget` | 1/2 of `ANSWERS` each | `WaitingPool` |
/// | Watch commands | `WatchLane` | 1/3 of `REQUESTS` | `FairPool` |
/// | Watchers | `WatcherTable` | 1/2 of `WATCHES` | `FairPool` |
/// | Unread watch events | `SendBudget` | The rest of `WATCHES` | Streams wait, and stalled ones are reset |
/// | Lease renewals | `RenewalPool` | 4,096 renewals | Small holders use a reserve of the same size |
///
/// Start reading at `MemoryPlan`.
@NullMarked
package io.coxswain.server.limits.memory;

import org.jspecify.annotations.NullMarked;
