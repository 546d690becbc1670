/// **etcd's gRPC services on simulated members.**
///
/// Calls pass through the real interceptors and services of `api`. A simulated lane replaces the event loop and the transport.
///
/// Start reading at `SimulatedApi`.
@NullMarked
package io.coxswain.server.sim.rpc;

import org.jspecify.annotations.NullMarked;
