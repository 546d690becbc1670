/// **One member of the store.** Its packages are in seven groups. A group uses only the groups below it in this table, and no packages
/// form a cycle. Each group lists its packages in its own `package-info.java`. `ServerPackagesTest` checks all of this against the code.
///
/// | group | job |
/// |---|---|
/// | `node` | starts, wires and stops a member |
/// | `frontend` | serves clients over gRPC and HTTP |
/// | `cluster` | replicates the Raft log, and works with the other members |
/// | `statemachine` | defines what a request does to keys, leases, users and members |
/// | `storage` | keeps the WAL and the key-value store on disk |
/// | `limits` | divides memory, CPU and write capacity among clients |
/// | `base` | provides the clock, network, disk, threads, configuration and metrics |
///
/// The last part of a package's name is the `logger` value in the logs, so users notice when it changes.
///
/// Start reading at `node`.
@NullMarked
package io.coxswain.server;

import org.jspecify.annotations.NullMarked;
