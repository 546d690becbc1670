/// **storeclient — the operator's client for members and auxiliary pods.**
///
/// Job: make the few calls that the operator needs. A call to a member returns a
/// [MemberCallResult], which distinguishes a rejection from a missing response and from a member
/// that was not queried.
/// May use: gRPC, HTTP, `store-node/client` and the store's protocols. Must not use: Kubernetes or the planning packages.
/// Used by: `observe` for reads and `controller` for changes. Its value types are part of the view.
/// Invariants: every call has a deadline, except the leader watch. A failed call to a
/// member is not turned into an empty result.
/// Start reading at: [StoreAdmin], then [MemberReport].
@NullMarked
package io.coxswain.operator.storeclient;

import org.jspecify.annotations.NullMarked;
