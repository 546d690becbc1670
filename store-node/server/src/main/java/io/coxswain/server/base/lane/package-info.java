/// **Lanes: actors with bounded mailboxes, the server's concurrency model.**
///
/// In production, a lane is a thread that drains its mailbox. The consensus lane can also run on a caller's thread (see `Baton`). In the
/// simulation, one seeded scheduler runs the lanes of all members on one thread.
///
/// - A lane's methods are never called concurrently or re-entrantly.
/// - `on` does not block. The exceptions are the lanes that do disk I/O, such as the WAL writer and
///   the applier, which may block inside `Disk` and `StateStore`.
/// - Every mailbox is bounded.
///
/// Start reading at `Lane`.
@NullMarked
package io.coxswain.server.base.lane;

import org.jspecify.annotations.NullMarked;
