/// **The JSON form of the gRPC services.**
///
/// Each JSON request is carried out as an in-process gRPC call. etcd's services have etcd's paths under `/v3/`, and other services have the
/// names of their methods as paths. Large responses are printed in chunks.
///
/// Start reading at `JsonRoutes`, then `JsonCall`.
@NullMarked
package io.coxswain.server.frontend.gateway.json;

import org.jspecify.annotations.NullMarked;
