/// **The interfaces between the client API and the rest of a member.**
///
/// The client-facing packages (`api`, `gateway`) reach the member through these interfaces. Every call is asynchronous and does not block.
/// The package does not use Raft, threads, clocks or sockets.
///
/// A future completes exactly once. A failure that a client may see is a `RequestFailed`.
///
/// Start reading at `Proposals`.
@NullMarked
package io.coxswain.server.statemachine.contract;

import org.jspecify.annotations.NullMarked;
