/// **Decides whether a call may proceed.**
///
/// Three interceptors run before a service, in this order. `CatchUpInterceptor` holds calls until a
/// newly started member has caught up. `CallGate` applies etcd's rules for learners and for clients
/// that require a leader. `AuthInterceptor` identifies the caller. The services then authorize each
/// request with `Access`.
///
/// The users and roles on this member may lag behind the leader's, so a request is denied only if
/// it is still denied after a linearizable read. The exceptions are the key permissions of
/// serializable reads and of watches, which are checked against the local state.
///
/// Start reading at `Access`.
@NullMarked
package io.coxswain.server.frontend.api.access;

import org.jspecify.annotations.NullMarked;
