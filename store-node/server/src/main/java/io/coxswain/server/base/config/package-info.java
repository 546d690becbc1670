/// **The configuration of a member.**
///
/// Turns etcd's flags, `ETCD_*` variables or a configuration file into one validated `NodeConfig`. The package uses no clocks, threads or sockets,
/// and reads files only through the `Machine` that it is given.
///
/// An accepted flag either takes effect or produces a warning that it is ignored. An unimplemented flag that would change behaviour is rejected.
/// Every configuration error is one line.
///
/// Start reading at `NodeConfig`, then `Flag`.
@NullMarked
package io.coxswain.server.base.config;

import org.jspecify.annotations.NullMarked;
