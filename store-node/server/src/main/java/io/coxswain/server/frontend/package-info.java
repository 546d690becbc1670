/// **Serves clients over gRPC and HTTP.**
///
/// | package | job |
/// |---|---|
/// | `gateway` | one port for gRPC, HTTP/1.1 and JSON |
/// | `gateway.health` | health probes and status pages |
/// | `gateway.json` | the JSON form of the gRPC services |
/// | `gateway.http` | HTTP/1.1, HTTP/2 and WebSocket |
/// | `gateway.limits` | memory limits for connections and incoming requests |
/// | `concurrency` | etcd's Lock and Election services |
/// | `api` | etcd's gRPC services |
/// | `api.watch` | gRPC watch streams |
/// | `api.redirect` | sends the clients of a sick member elsewhere |
/// | `api.access` | authentication, authorization and other checks before a call |
/// | `api.metrics` | counts and durations of calls |
/// | `api.response` | responses within a memory budget |
/// | `api.backend` | what a member supplies to its services |
/// | `admin` | Coxswain's own gRPC services |
///
/// Start reading at `ClientGateway` for a connection, and `KvService` for a request.
@NullMarked
package io.coxswain.server.frontend;

import org.jspecify.annotations.NullMarked;
