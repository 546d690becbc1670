/// **The multi-version key-value store.**
///
/// Turns applied commands into revisions in a `StateStore`, and serves reads at a revision.
///
/// Revisions only increase, and a compacted revision stays unreadable. The same commands in the same order produce the same bytes on every
/// member. This package must not use Raft, gRPC, threads or clocks.
///
/// Start reading at `KvReads`, then `MvccStore`.
@NullMarked
package io.coxswain.server.storage.mvcc;

import org.jspecify.annotations.NullMarked;
