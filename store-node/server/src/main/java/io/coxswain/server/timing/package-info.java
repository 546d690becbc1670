/// **timing — how well this member keeps time, measured.**
///
/// Job: gather durations cheaply and answer their tails and peaks; measure this member's pauses, disk syncs, host, campaigns and, when it leads, its gap of
/// contact with a quorum; refuse to propose a timing that what it saw contradicts. Links are measured in `peer`.
/// Must not touch: the core itself, the planner's formula (that is `io.coxswain.tempo`).
/// Invariants: every window is bounded in memory; a figure older than its window is forgotten.
/// Start reading at: `Meters`, then `PeakLog`.
@NullMarked
package io.coxswain.server.timing;

import org.jspecify.annotations.NullMarked;
