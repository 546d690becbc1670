/// **Serves gRPC, HTTP/1.1 and JSON on one port.**
///
/// The gateway accepts a connection and detects its protocol from the first bytes. gRPC calls go to gRPC, and other requests go to the
/// HTTP handlers of the subpackages.
///
/// All work for a connection runs on its event loop and does not block. This package and its subpackages must not use Raft, `apply` or `node`.
///
/// Start reading at `ClientGateway`, then `ClientPort` and `ProtocolDetector`.
@NullMarked
package io.coxswain.server.frontend.gateway;

import org.jspecify.annotations.NullMarked;
