/// **Export and import of the state as an etcd snapshot file.**
///
/// [ExportLane] streams the state to `etcdctl snapshot save` on a dedicated lane. [SnapshotImport] fills an empty state store from a file, and
/// [LoadedSnapshot] replays archived log entries on top of it. The Raft snapshots that members send each other belong to `state`.
///
/// A snapshot file is a consistent view of the state. Export and import hold only a few values in memory. A client that downloads a snapshot
/// cannot block the installation of a Raft snapshot.
///
/// Start reading at `EtcdSchema`.
@NullMarked
package io.coxswain.server.cluster.backup;

import org.jspecify.annotations.NullMarked;
