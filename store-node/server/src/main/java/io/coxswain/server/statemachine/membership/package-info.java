/// **Cluster membership.**
///
/// Computes member IDs as etcd does, and holds the replicated member list as a value that committed membership changes and published member
/// attributes update. The context of a change is etcd's JSON. The package uses no I/O, threads or clocks.
///
/// The member list depends only on the Raft log, so it is equal on all members at the same index. A removed member ID is never reused.
///
/// Start reading at `MemberList`.
@NullMarked
package io.coxswain.server.statemachine.membership;

import org.jspecify.annotations.NullMarked;
