/// **The interfaces to the environment: clock, randomness, network, disk and state store.**
///
/// Production and the simulation each have one implementation of these five interfaces. Other code must not start a thread, read a clock, generate
/// a random number, or open a file or a socket. `Endpoint` is the address that a URL refers to.
///
/// An implementation never calls back into the caller's lane during a call.
///
/// Start reading at `Disk`, then `StateStore`.
@NullMarked
package io.coxswain.server.base.world;

import org.jspecify.annotations.NullMarked;
