/// **Member startup: bootstrap, join, restart, restore and quorum recovery.**
///
/// Determines the member's identity from the data directory, the flags and the other members, and creates or opens its WAL. It also responds to
/// other members that are starting. The package does not use client connections or the Raft core.
///
/// - A member votes and acknowledges entries only after a quorum of the other members has registered its member ID and data directory ID (decision 007).
/// - A cluster is bootstrapped once.
/// - A member that has lost its data never participates again under its old ID. Nor does one whose directory is found to be an older copy.
///
/// Start reading at `Bootstrap`, and at `QuorumRecovery` for recovery from quorum loss.
@NullMarked
package io.coxswain.server.cluster.bootstrap;

import org.jspecify.annotations.NullMarked;
