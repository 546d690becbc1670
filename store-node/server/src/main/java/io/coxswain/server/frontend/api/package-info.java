/// **etcd's gRPC services.**
///
/// Each service is one thin class that validates a request as etcd does, proposes a write or performs a read, and builds the response.
/// `ClientApi` assembles the services and their interceptors. `Faults` maps each failure to one of etcd's errors.
///
/// Handlers do not block. A response is built and sent on the event loop of its call (`CallerLoop`), not on the lane that completed the
/// request. Decisions about data are made when an entry is applied, not here. This package and its subpackages must not use Raft, Netty,
/// threads, `apply` or `node`.
///
/// Start reading at `ClientApi`, then `KvService`.
@NullMarked
package io.coxswain.server.frontend.api;

import org.jspecify.annotations.NullMarked;
