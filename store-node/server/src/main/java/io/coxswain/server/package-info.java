/// **One member of the store.** The table lists its packages from top to bottom. A package uses only packages below it, and
/// `ServerPackagesTest` checks the table against the code.
///
/// | package | job | uses |
/// |---|---|---|
/// | `node` | `main`, wiring, ports, life cycle | warmup discovery tuning health monitor forward consensus bootstrap backup state gateway api api.backend admin apply fairness validation lease auth membership peer contract watch pacing timing wal mvcc tenant bbolt rocks version disk tls lane platform config memory metrics fault world |
/// | `training` | the heavy load under which the AOT cache is recorded | warmup |
/// | `warmup` | the JIT warm-up on a scratch cluster | timing platform config memory world |
/// | `launch` | the launcher for images without a shell | memory |
/// | `discovery` | etcd's v3 discovery | membership config world |
/// | `tuning` | timeout tuning, diagnosis and leader placement | health forward consensus fairness peer contract timing lane metrics fault world |
/// | `health` | whether this member makes progress, and which links work | consensus peer contract timing lane metrics world |
/// | `monitor` | periodic checks: disk space, corruption, cluster version, feature level, compaction | forward consensus state apply lease membership contract mvcc version disk lane config fault world |
/// | `forward` | requests that are forwarded to another member | consensus lease membership peer contract timing mvcc fault |
/// | `consensus` | the only caller of `RaftNode`; proposals, reads and leader transfers in flight | state apply lease membership contract timing wal version disk lane fault world |
/// | `bootstrap` | bootstrap, join, restart, quorum recovery and restore | backup state apply auth membership peer contract timing wal mvcc version disk config memory fault world |
/// | `backup` | export and import of etcd's snapshot file | state apply lease auth membership contract watch wal mvcc tenant bbolt version lane memory fault wire world |
/// | `state` | the applied state: apply lane, flushes, sending and installing snapshots | apply lease auth membership peer contract watch timing wal mvcc tenant version disk lane memory fault wire world |
/// | `gateway` | one port for gRPC, HTTP/1.1 and JSON | gateway.health gateway.json gateway.http gateway.limits concurrency api api.redirect api.access api.response api.backend auth contract pacing tls grpc platform config memory metrics fault world |
/// | `gateway.health` | health probes and status pages | gateway.json gateway.http api.response contract mvcc memory metrics |
/// | `gateway.json` | the JSON form of the gRPC services | gateway.http api.access api.response memory |
/// | `gateway.http` | HTTP/1.1, HTTP/2 and WebSocket | gateway.limits contract config memory world |
/// | `gateway.limits` | memory limits for connections and incoming requests | pacing memory world |
/// | `concurrency` | etcd's Lock and Election services | api.access api.response contract memory fault |
/// | `api` | etcd's gRPC services | api.watch api.redirect api.access api.metrics api.response api.backend fairness txn validation lease auth contract usage watch pacing mvcc tenant version memory metrics fault world |
/// | `api.watch` | gRPC watch streams | api.redirect api.access api.metrics api.response api.backend contract watch mvcc tenant grpc memory fault world |
/// | `api.redirect` | sends the clients of a sick member elsewhere | api.access api.response api.backend txn contract watch memory metrics world |
/// | `api.access` | authentication, authorization and other checks before a call | api.metrics api.backend lease auth contract tls grpc memory metrics fault |
/// | `api.metrics` | counts and durations of calls | api.response api.backend txn usage watch mvcc metrics world |
/// | `api.response` | responses within a memory budget | api.backend txn lease contract mvcc memory fault world |
/// | `api.backend` | what a member supplies to its services | fairness lease auth contract watch mvcc memory |
/// | `admin` | Coxswain's own gRPC services | apply auth contract timing tenant version config fault world |
/// | `apply` | the state machine | txn validation lease auth membership contract watch mvcc tenant version metrics fault wire world |
/// | `fairness` | scheduling of writes by weight | pacing memory fault world |
/// | `txn` | all operations on keys, inside and outside of a transaction | lease mvcc tenant keys fault |
/// | `validation` | checks of a request that need no state | keys fault world |
/// | `lease` | leases and their expiry | pacing lane memory fault world |
/// | `auth` | users, roles and permissions | contract pacing keys tls config memory fault world |
/// | `membership` | the member list | contract |
/// | `peer` | the connections to the other members | peer.transfer peer.codec timing version tls grpc lane platform metrics fault wire world |
/// | `peer.transfer` | the files of a snapshot transfer | peer.codec fault wire world |
/// | `peer.codec` | peer messages and their checksums | wire |
/// | `contract` | interfaces between the client API and the member | watch pacing mvcc tenant version fault world |
/// | `usage` | traffic by user and size by prefix |  |
/// | `watch` | watchers and their events | pacing mvcc mvcc.index keys lane memory world |
/// | `pacing` | CPU allowances for heavy users | tenant memory world |
/// | `timing` | measurements of round trips, fsync and pauses, and the deadlines that follow them | lane world |
/// | `wal` | the write-ahead log | lane fault wire world |
/// | `mvcc` | the multi-version key-value store | mvcc.index tenant keys memory fault world |
/// | `mvcc.index` | the in-memory key index | keys memory |
/// | `tenant` | limits and weights for users and prefixes | keys |
/// | `keys` | ranges of keys |  |
/// | `bbolt` | the file format of etcd's database | world |
/// | `rocks` | `StateStore` on RocksDB | platform fault world |
/// | `version` | feature levels and data formats | disk fault world |
/// | `disk` | the data directory | world |
/// | `tls` | TLS contexts and checks of client and peer certificates | grpc platform config world |
/// | `grpc` | access to gRPC's internal classes |  |
/// | `lane` | sequential actors with bounded mailboxes | world |
/// | `platform` | the production implementation of `world` | fault world |
/// | `config` | flags, environment and file, as one `NodeConfig` | world |
/// | `memory` | the memory plan and its accounting |  |
/// | `metrics` | the Prometheus metrics |  |
/// | `fault` | fatal errors and their codes, and the failure of a request |  |
/// | `wire` | Raft records in etcd's encoding |  |
/// | `world` | interfaces to the clock, randomness, network, disk and state store |  |
///
/// Start reading at: `node`.
@NullMarked
package io.coxswain.server;

import org.jspecify.annotations.NullMarked;
