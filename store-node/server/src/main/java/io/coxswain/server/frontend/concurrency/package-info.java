/// **etcd's Lock and Election services.**
///
/// The server waits on behalf of the caller. Each contender creates a key under a common prefix, and the oldest key holds the lock or the leadership.
///
/// The services call the member's own gRPC services with the caller's identity, so the caller's permissions apply. Each call has its own thread,
/// which may block. `BlockingCall` accounts for the call's memory and applies flow control to its responses.
///
/// Start reading at `ContenderQueue`.
@NullMarked
package io.coxswain.server.frontend.concurrency;

import org.jspecify.annotations.NullMarked;
