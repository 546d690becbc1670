/// **The entry point, wiring and lifecycle of a member.**
///
/// Contains `main`. Opens ports and files, creates and starts the lanes, routes client and peer traffic to the responsible package, and shuts down
/// gracefully. It passes clients' gRPC messages on without interpreting them.
///
/// Production and the simulation run the same code: both start a `MemberCore`.
///
/// | package | job |
/// |---|---|
/// | `training` | the heavy load under which the AOT cache is recorded |
/// | `warmup` | the JIT warm-up on a scratch cluster |
/// | `launch` | the launcher for images without a shell |
///
/// Start reading at `CoxswainStore`, `StoreNode`, then `MemberCore`, which has a diagram.
@NullMarked
package io.coxswain.server.node;

import org.jspecify.annotations.NullMarked;
