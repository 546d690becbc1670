/// **lease — keys that live only as long as somebody cares.**
///
/// Job: hold leases and their keys, renew them on the leader, find the expired.
/// Must not touch: raft, gRPC, threads.
/// Invariants: only the leader decides that a lease has expired, by its monotonic clock; what is applied is
/// deterministic (keys are deleted in sorted order); a TTL that was answered is never cut short, whoever
/// leads next.
/// A new leader grants every lease its whole TTL, as in etcd, unless the gate LeaseCheckpoint is on (`Checkpoints`).
/// Start reading at: `LeaseStore`, then `Lessor`.
@NullMarked
package io.coxswain.server.lease;

import org.jspecify.annotations.NullMarked;
