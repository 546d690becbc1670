/// **The applied state on disk, and Raft snapshots.**
///
/// Contains the apply lane ([Applier]), the state directory, the flushes that allow WAL truncation, and the sending and installation of snapshots.
/// The package does not call the Raft core; it reports to `consensus` through [RaftProgress].
///
/// - The applied index is written in the same batch as the data.
/// - The WAL is truncated only up to the flushed state.
/// - A crash during a snapshot installation leaves either the old state with the old WAL, or a WAL that names the snapshot. In the second case, the
///   next start completes the installation.
///
/// Start reading at `Applier`, then `AppliedState`, and at `SnapshotInstaller` for snapshots.
@NullMarked
package io.coxswain.server.cluster.state;

import org.jspecify.annotations.NullMarked;
