/// **backup — the state as etcd's snapshot file, and back.**
///
/// Job: stream the state to `etcdctl snapshot save` on a lane of its own ([ExportLane]), and fill an empty state store from a file ([SnapshotImport]),
/// also to replay a shipped log on it ([LoadedSnapshot]).
/// Must not touch: the snapshots that members send each other; those are `state`'s.
/// Invariants: a file shows one moment of the state; neither way holds more than a few values in memory; no client can keep the state from being replaced.
/// Start reading at: `EtcdSchema`.
@NullMarked
package io.coxswain.server.backup;

import org.jspecify.annotations.NullMarked;
