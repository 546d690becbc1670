/// **The consensus loop, the only caller of the Raft core.**
///
/// [ConsensusLoop] feeds the core with messages, proposals, reads and WAL completions, and dispatches its output. The other classes track pending
/// work: proposals, read index rounds, leader transfers and client calls. The package uses no sockets or threads, and only
/// `BootCounter` uses a file.
///
/// - The order is persist, send, apply, except that a leader sends appends before its own fsync completes (Raft thesis, section 10.2.1).
/// - A request is proposed again only when it is certain that the first proposal was lost.
/// - A linearizable read never joins a read index round that began before it.
///
/// Start reading at `ConsensusLoop` and the classes that it names.
@NullMarked
package io.coxswain.server.cluster.consensus;

import org.jspecify.annotations.NullMarked;
