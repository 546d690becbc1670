/// **What a member supplies to its gRPC services.**
///
/// `ApiBackend` holds the member's interfaces for proposals, reads, watches and leases. `CallerLoop` finds the event loop of a call.
/// Tests and the simulation supply their own.
///
/// Start reading at `ApiBackend`.
@NullMarked
package io.coxswain.server.frontend.api.backend;

import org.jspecify.annotations.NullMarked;
