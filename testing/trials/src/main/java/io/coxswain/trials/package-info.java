/// **Fault-injection tests against real member processes.**
///
/// Each test starts members through `testing/harness`, runs clients against them, breaks processes, links, disks and clocks, and checks
/// what the clients saw. It covers what the simulation cannot: the kernel, file systems, sockets and the JVM. It knows a member only by
/// its launcher, its flags and its API.
///
/// - `scenario` has one main class for each script: `chaos`, `power-loss`, `disks`, `big-snapshot`, `rude`, `upgrade` and
///   `record-golden`. `power-loss` and `disks` need root.
/// - `faults` injects and repairs faults.
/// - `versions` runs the members and backup tools of released commits.
/// - `workload` has the clients.
///
/// A test with random faults prints its seed. It fails unless the clients' history is correct, all members end with the same data,
/// and every member that exited by itself logged the expected reason. Data and logs stay in the [Workplace].
///
/// Start reading at: `Chaos`, then `Fault`.
@NullMarked
package io.coxswain.trials;

import org.jspecify.annotations.NullMarked;
