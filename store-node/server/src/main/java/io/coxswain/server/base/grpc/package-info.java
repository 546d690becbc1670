/// **The only code that uses gRPC's internal classes.**
///
/// gRPC has no public API for sharing a port with HTTP/1.1, for accepting TLS and plaintext on one port, or for reading the raw bytes of a
/// header. The internal classes that allow this may change with any release of gRPC, so check this package when you upgrade it.
/// `BoundariesTest` keeps those classes out of all other packages.
///
/// Start reading at `GrpcConnection`.
@NullMarked
package io.coxswain.server.base.grpc;

import org.jspecify.annotations.NullMarked;
