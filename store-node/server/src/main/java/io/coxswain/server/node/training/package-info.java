/// **The workload that runs while the AOT cache is recorded.**
///
/// Generates typical etcd client traffic, so that the cache holds method profiles for the JIT (JEP 515) as well as loaded classes. A newly started
/// member then warms up in seconds. The workload runs in a separate process and terminates by itself, also on slow machines.
///
/// Start reading at `TrainingLoad`.
@NullMarked
package io.coxswain.server.node.training;

import org.jspecify.annotations.NullMarked;
