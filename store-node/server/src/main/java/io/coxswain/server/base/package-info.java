/// **Provides the clock, network, disk, threads, configuration and metrics to the other groups.**
///
/// | package | job |
/// |---|---|
/// | `keys` | ranges of keys |
/// | `version` | feature levels and data formats |
/// | `disk` | the data directory |
/// | `tls` | TLS contexts and checks of client and peer certificates |
/// | `grpc` | access to gRPC's internal classes |
/// | `lane` | sequential actors with bounded mailboxes |
/// | `platform` | the production implementation of `world` |
/// | `config` | flags, environment and file, as one `NodeConfig` |
/// | `metrics` | the Prometheus metrics |
/// | `fault` | fatal errors and their codes, and the failure of a request |
/// | `wire` | Raft records in etcd's encoding |
/// | `world` | interfaces to the clock, randomness, network, disk and state store |
///
/// Start reading at `world`, then `Lane`.
@NullMarked
package io.coxswain.server.base;

import org.jspecify.annotations.NullMarked;
