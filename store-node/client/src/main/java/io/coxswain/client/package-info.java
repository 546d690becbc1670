/// **client — gRPC connections to Coxswain and etcd members.**
///
/// This package resolves endpoints, sets up TLS, logs in, and fails over between members. Host names
/// and credentials are read again for each new connection, so renewed certificates need no restart.
///
/// Start reading at [Endpoints], then [Connection] and [LogReader].
@NullMarked
package io.coxswain.client;

import org.jspecify.annotations.NullMarked;
