/// **One member of the store.** The table lists its packages from top to bottom. A package uses only packages below it, and
/// `ServerPackagesTest` checks the table against the code.
///
/// | package | job | uses |
/// |---|---|---|
/// | `node` | `main`, wiring, ports, life cycle | node.warmup cluster.discovery cluster.tuning cluster.health cluster.monitor cluster.forward cluster.consensus cluster.bootstrap cluster.backup cluster.state frontend.gateway frontend.api frontend.api.backend frontend.admin statemachine.apply limits.fairness statemachine.validation statemachine.lease statemachine.auth statemachine.membership cluster.peer statemachine.contract statemachine.watch limits.pacing cluster.timing storage.wal storage.mvcc limits.tenant storage.bbolt storage.rocks base.version base.disk base.tls base.lane base.platform base.config limits.memory base.metrics base.fault base.world |
/// | `node.training` | the heavy load under which the AOT cache is recorded | node.warmup |
/// | `node.warmup` | the JIT warm-up on a scratch cluster | cluster.timing base.platform base.config limits.memory base.world |
/// | `node.launch` | the launcher for images without a shell | limits.memory |
/// | `cluster.discovery` | etcd's v3 discovery | statemachine.membership base.config base.world |
/// | `cluster.tuning` | timeout tuning, diagnosis and leader placement | cluster.health cluster.forward cluster.consensus limits.fairness cluster.peer statemachine.contract cluster.timing base.lane base.metrics base.fault base.world |
/// | `cluster.health` | whether this member makes progress, and which links work | cluster.consensus cluster.peer statemachine.contract cluster.timing base.lane base.metrics base.world |
/// | `cluster.monitor` | periodic checks: disk space, corruption, cluster version, feature level, compaction | cluster.forward cluster.consensus cluster.state statemachine.apply statemachine.lease statemachine.membership statemachine.contract storage.mvcc base.version base.disk base.lane base.config base.fault base.world |
/// | `cluster.forward` | requests that are forwarded to another member | cluster.consensus statemachine.lease statemachine.membership cluster.peer statemachine.contract cluster.timing storage.mvcc base.fault |
/// | `cluster.consensus` | the only caller of `RaftNode`; proposals, reads and leader transfers in flight | cluster.state statemachine.apply statemachine.lease statemachine.membership statemachine.contract cluster.timing storage.wal base.version base.disk base.lane base.fault base.world |
/// | `cluster.bootstrap` | bootstrap, join, restart, quorum recovery and restore | cluster.backup cluster.state statemachine.apply statemachine.auth statemachine.membership cluster.peer statemachine.contract cluster.timing storage.wal storage.mvcc base.version base.disk base.config limits.memory base.fault base.world |
/// | `cluster.backup` | export and import of etcd's snapshot file | cluster.state statemachine.apply statemachine.lease statemachine.auth statemachine.membership statemachine.contract statemachine.watch storage.wal storage.mvcc limits.tenant storage.bbolt base.version base.lane limits.memory base.fault base.wire base.world |
/// | `cluster.state` | the applied state: apply lane, flushes, sending and installing snapshots | statemachine.apply statemachine.lease statemachine.auth statemachine.membership cluster.peer statemachine.contract statemachine.watch cluster.timing storage.wal storage.mvcc limits.tenant base.version base.disk base.lane limits.memory base.fault base.wire base.world |
/// | `frontend.gateway` | one port for gRPC, HTTP/1.1 and JSON | frontend.gateway.health frontend.gateway.json frontend.gateway.http frontend.gateway.limits frontend.concurrency frontend.api frontend.api.redirect frontend.api.access frontend.api.response frontend.api.backend statemachine.auth statemachine.contract limits.pacing base.tls base.grpc base.platform base.config limits.memory base.metrics base.fault base.world |
/// | `frontend.gateway.health` | health probes and status pages | frontend.gateway.json frontend.gateway.http frontend.api.response statemachine.contract storage.mvcc limits.memory base.metrics |
/// | `frontend.gateway.json` | the JSON form of the gRPC services | frontend.gateway.http frontend.api.access frontend.api.response limits.memory |
/// | `frontend.gateway.http` | HTTP/1.1, HTTP/2 and WebSocket | frontend.gateway.limits statemachine.contract base.config limits.memory base.world |
/// | `frontend.gateway.limits` | memory limits for connections and incoming requests | limits.pacing limits.memory base.world |
/// | `frontend.concurrency` | etcd's Lock and Election services | frontend.api.access frontend.api.response statemachine.contract limits.memory base.fault |
/// | `frontend.api` | etcd's gRPC services | frontend.api.watch frontend.api.redirect frontend.api.access frontend.api.metrics frontend.api.response frontend.api.backend limits.fairness statemachine.txn statemachine.validation statemachine.lease statemachine.auth statemachine.contract limits.usage statemachine.watch limits.pacing storage.mvcc limits.tenant base.version limits.memory base.metrics base.fault base.world |
/// | `frontend.api.watch` | gRPC watch streams | frontend.api.redirect frontend.api.access frontend.api.metrics frontend.api.response frontend.api.backend statemachine.contract statemachine.watch storage.mvcc limits.tenant base.grpc limits.memory base.fault base.world |
/// | `frontend.api.redirect` | sends the clients of a sick member elsewhere | frontend.api.access frontend.api.response frontend.api.backend statemachine.txn statemachine.contract statemachine.watch limits.memory base.metrics base.world |
/// | `frontend.api.access` | authentication, authorization and other checks before a call | frontend.api.metrics frontend.api.backend statemachine.lease statemachine.auth statemachine.contract base.tls base.grpc limits.memory base.metrics base.fault |
/// | `frontend.api.metrics` | counts and durations of calls | frontend.api.response frontend.api.backend statemachine.txn limits.usage statemachine.watch storage.mvcc base.metrics base.world |
/// | `frontend.api.response` | responses within a memory budget | frontend.api.backend statemachine.txn statemachine.lease statemachine.contract storage.mvcc limits.memory base.fault base.world |
/// | `frontend.api.backend` | what a member supplies to its services | limits.fairness statemachine.lease statemachine.auth statemachine.contract statemachine.watch storage.mvcc limits.memory |
/// | `frontend.admin` | Coxswain's own gRPC services | statemachine.apply statemachine.auth statemachine.contract cluster.timing limits.tenant base.version base.config base.fault base.world |
/// | `statemachine.apply` | the state machine | statemachine.txn statemachine.validation statemachine.lease statemachine.auth statemachine.membership statemachine.contract statemachine.watch storage.mvcc limits.tenant base.version base.metrics base.fault base.wire base.world |
/// | `limits.fairness` | scheduling of writes by weight | limits.pacing limits.memory base.fault base.world |
/// | `statemachine.txn` | all operations on keys, inside and outside of a transaction | statemachine.lease storage.mvcc limits.tenant base.keys base.fault |
/// | `statemachine.validation` | checks of a request that need no state | base.keys base.fault base.world |
/// | `statemachine.lease` | leases and their expiry | limits.pacing base.lane limits.memory base.fault base.world |
/// | `statemachine.auth` | users, roles and permissions | statemachine.contract limits.pacing base.keys base.tls base.config limits.memory base.fault base.world |
/// | `statemachine.membership` | the member list | statemachine.contract |
/// | `cluster.peer` | the connections to the other members | cluster.peer.transfer cluster.peer.codec cluster.timing base.version base.tls base.grpc base.lane base.platform base.metrics base.fault base.wire base.world |
/// | `cluster.peer.transfer` | the files of a snapshot transfer | cluster.peer.codec base.fault base.wire base.world |
/// | `cluster.peer.codec` | peer messages and their checksums | base.wire |
/// | `statemachine.contract` | interfaces between the client API and the member | statemachine.watch limits.pacing storage.mvcc limits.tenant base.version base.fault base.world |
/// | `limits.usage` | traffic by user and size by prefix |  |
/// | `statemachine.watch` | watchers and their events | limits.pacing storage.mvcc storage.mvcc.index base.keys base.lane limits.memory base.world |
/// | `limits.pacing` | CPU allowances for heavy users | limits.tenant limits.memory base.world |
/// | `cluster.timing` | measurements of round trips, fsync and pauses, and the deadlines that follow them | base.lane base.world |
/// | `storage.wal` | the write-ahead log | base.lane base.fault base.wire base.world |
/// | `storage.mvcc` | the multi-version key-value store | storage.mvcc.index limits.tenant base.keys limits.memory base.fault base.world |
/// | `storage.mvcc.index` | the in-memory key index | base.keys limits.memory |
/// | `limits.tenant` | limits and weights for users and prefixes | base.keys |
/// | `base.keys` | ranges of keys |  |
/// | `storage.bbolt` | the file format of etcd's database | base.world |
/// | `storage.rocks` | `StateStore` on RocksDB | base.platform base.fault base.world |
/// | `base.version` | feature levels and data formats | base.disk base.fault base.world |
/// | `base.disk` | the data directory | base.world |
/// | `base.tls` | TLS contexts and checks of client and peer certificates | base.grpc base.platform base.config base.world |
/// | `base.grpc` | access to gRPC's internal classes |  |
/// | `base.lane` | sequential actors with bounded mailboxes | base.world |
/// | `base.platform` | the production implementation of `world` | base.fault base.world |
/// | `base.config` | flags, environment and file, as one `NodeConfig` | base.world |
/// | `limits.memory` | the memory plan and its accounting |  |
/// | `base.metrics` | the Prometheus metrics |  |
/// | `base.fault` | fatal errors and their codes, and the failure of a request |  |
/// | `base.wire` | Raft records in etcd's encoding |  |
/// | `base.world` | interfaces to the clock, randomness, network, disk and state store |  |
///
/// Start reading at: `node`.
@NullMarked
package io.coxswain.server;

import org.jspecify.annotations.NullMarked;
