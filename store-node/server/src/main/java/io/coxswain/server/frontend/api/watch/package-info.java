/// **Connects a gRPC watch stream to the watch hub.**
///
/// `WatchRequestHandler` authorizes the client's requests and passes them to the hub. `GrpcWatchOutlet` sends the hub's events to the client.
/// A large event is encoded once for all streams (`SharedEvent`), and bytes that a client has not read count against the memory for
/// watches (`UnreadBytes`).
///
/// Start reading at `WatchRequestHandler`, then `GrpcWatchOutlet`.
@NullMarked
package io.coxswain.server.frontend.api.watch;

import org.jspecify.annotations.NullMarked;
