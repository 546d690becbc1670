/// **Leases: keys that expire unless a client renews them.**
///
/// Stores leases and their keys, renews them on the leader, and finds expired leases. The package does not use Raft, gRPC or threads.
///
/// - Only the leader decides that a lease has expired, by its monotonic clock.
/// - A renewal needs a quorum, but neither the leader's disk nor that of the client's member.
/// - Revocation is deterministic: keys are deleted in sorted order.
/// - A leader change never shortens a TTL that a client was given. As in etcd, a new leader resets
///   every lease to its full TTL, unless it has a checkpoint. Checkpoints are written while leader
///   changes are frequent, or if the feature gate LeaseCheckpoint is on (`Checkpoints`).
///
/// Start reading at `LeaseStore`, then `Lessor`.
@NullMarked
package io.coxswain.server.statemachine.lease;

import org.jspecify.annotations.NullMarked;
