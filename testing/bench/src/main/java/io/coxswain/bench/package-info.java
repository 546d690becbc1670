/// **bench: microbenchmarks of single parts of a member, and clients for benchmarks of a cluster.**
///
/// Each public class is one workload, run by a script in `testing/bench`. A microbenchmark prints its settings before its results, and every result has a
/// unit. No other module depends on this one, and a smoke test keeps each microbenchmark working.
///
/// The exceptions are `TraceAgent` and `TraceEvents`, which record a member's measurements for `testing/bench/culprits`.
///
/// Start reading at: `MvccBench`.
@NullMarked
package io.coxswain.bench;

import org.jspecify.annotations.NullMarked;
