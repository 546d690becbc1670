/// **The admin API: operations that etcd's API does not have.**
///
/// Serves `coxswain.admin.v1` on the client port. It reports Raft progress, peer connections, disk, pauses, timeouts, storage, users and roles,
/// streams leader changes, and makes conditional changes to the timeouts and the membership. [LogService] streams applied entries to backups,
/// [ImportService] accepts changes replicated from etcd, and [StandbyService] those from a primary. The package does not access the Raft core, the WAL, the state store or threads.
///
/// Read-only calls have no side effects. A change that is based on an outdated timing epoch or member list fails with ABORTED and has no effect.
///
/// Start reading at `AdminService`.
@NullMarked
package io.coxswain.server.frontend.admin;

import org.jspecify.annotations.NullMarked;
