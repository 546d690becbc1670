/// **server — one member of the store.** Its packages from top to bottom: each uses only what stands below it. `ServerPackagesTest` compares the table
/// with the code.
///
/// | package | job | uses |
/// |---|---|---|
/// | `node` | `main`, wiring, ports, life cycle | tuning monitor forward consensus bootstrap backup state gateway api admin apply lease auth membership peer contract watch timing wal mvcc bbolt rocks disk tls lane platform config memory metrics fault world |
/// | `launch` | starts a member where there is no shell | memory |
/// | `tuning` | rounds of telemetry: timing, diagnosis, a fitter leader | forward consensus peer contract timing lane metrics world |
/// | `monitor` | periodic jobs that look and propose: disk space, corruption, cluster, compaction | forward consensus state apply lease membership contract mvcc disk lane config fault world |
/// | `forward` | requests that only another member can answer | consensus lease membership peer contract mvcc |
/// | `consensus` | the only caller of `RaftNode`; proposals, reads and transfers on their way | state apply lease membership contract timing wal disk lane world |
/// | `bootstrap` | new, joining, restarting, recovering, restoring | backup state apply auth membership peer contract wal disk config memory fault world |
/// | `backup` | the state as etcd's snapshot file, and back | apply lease auth membership contract mvcc watch bbolt lane memory fault wire world |
/// | `state` | the applied state on disk: apply lane, flushes, snapshots in and out | apply lease auth membership peer contract watch wal mvcc disk lane memory fault wire world |
/// | `gateway` | one port for gRPC, HTTP/1.1 and JSON | concurrency api auth contract mvcc tls platform config memory metrics world |
/// | `concurrency` | etcd's Lock and Election services | api |
/// | `api` | etcd's gRPC services | txn lease auth contract usage watch mvcc tls memory metrics world |
/// | `admin` | our services beside etcd's | apply auth contract timing config world |
/// | `apply` | from a committed entry to state and an answer | txn lease auth membership contract watch mvcc metrics fault world |
/// | `txn` | all operations on keys, inside and outside of a transaction | lease contract mvcc |
/// | `lease` | keys that live as long as somebody renews them | contract lane memory world |
/// | `auth` | users, roles, and who may do what | contract tls config world |
/// | `membership` | who belongs to the cluster | contract |
/// | `peer` | the connections to the other members | timing tls lane platform metrics fault wire world |
/// | `contract` | what the rooms above may ask of a member | watch mvcc |
/// | `usage` | who uses a member for what, and where the data lie |  |
/// | `watch` | every change, once, in order | mvcc lane memory world |
/// | `timing` | how well this member keeps time | lane world |
/// | `wal` | the write-ahead log | lane fault wire world |
/// | `mvcc` | every revision of every key | memory fault world |
/// | `bbolt` | the file format of etcd's database | world |
/// | `rocks` | `StateStore` on RocksDB | world |
/// | `disk` | the data directory | world |
/// | `tls` | what connections are wrapped in, and who may be at their other end | config world |
/// | `lane` | sequential actors with bounded mailboxes | world |
/// | `platform` | `world` on a real machine | fault world |
/// | `config` | flags, environment and file, as one `NodeConfig` | world |
/// | `memory` | how memory is divided, and who has taken how much |  |
/// | `metrics` | what is counted |  |
/// | `fault` | what stops a member |  |
/// | `wire` | the core's records as etcd's bytes |  |
/// | `world` | the doors to the outside: clock, randomness, network, disk, state store |  |
/// | `training` | the load under which the AOT cache is recorded |  |
///
/// Start reading at: `node`.
@NullMarked
package io.coxswain.server;

import org.jspecify.annotations.NullMarked;
