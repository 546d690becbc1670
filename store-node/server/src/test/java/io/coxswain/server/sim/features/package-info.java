/// **Features and administrative actions in combination.**
///
/// Each class generates the requests of one feature, or carries out one action. `CheckedClient` sends the requests through etcd's API and
/// compares every response with the model.
///
/// Start reading at `Feature` and `Workload`.
@NullMarked
package io.coxswain.server.sim.features;

import org.jspecify.annotations.NullMarked;
