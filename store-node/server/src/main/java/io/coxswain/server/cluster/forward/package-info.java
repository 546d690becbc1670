/// **Requests that are forwarded to another member.**
///
/// Asks the leader to renew a lease or to check a membership change, asks any member for a hash of its data, and serves the same requests for other
/// members. The package uses no sockets or threads.
///
/// A member that is not the leader rejects a request for the leader without side effects. Every failure is reported as one of etcd's errors.
///
/// Start reading at `PeerCalls`, then `ForwardHandler`.
@NullMarked
package io.coxswain.server.cluster.forward;

import org.jspecify.annotations.NullMarked;
