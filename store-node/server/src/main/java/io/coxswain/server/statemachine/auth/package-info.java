/// **Authentication and role-based authorization.**
///
/// Stores the users and roles that `etcdctl user` and `etcdctl role` manage, authenticates a caller by password or token, and authorizes requests.
///
/// - All members have the same users and roles, because only applied entries change them.
/// - Access to keys is authorized when a request is applied, against the permissions in effect at that entry.
/// - A password is hashed before it is proposed, so the plain text never reaches the Raft log or a disk.
///
/// Start reading at `AccessRules`, then `AuthStore`.
@NullMarked
package io.coxswain.server.statemachine.auth;

import org.jspecify.annotations.NullMarked;
