/// **Latency measurements for timeout tuning and diagnosis.**
///
/// Records durations cheaply and reports their percentiles and peaks. It measures process pauses, fsyncs, the host, elections and, on the leader,
/// gaps in contact with a quorum. It rejects an election timeout that these measurements show to be too short. `peer` measures the connections, and
/// `io.coxswain.tempo` computes the timeouts. The package does not call the Raft core.
///
/// Every window uses bounded memory and discards samples that are older than the window.
///
/// Start reading at `Meters`, then `PeakLog`.
@NullMarked
package io.coxswain.server.cluster.timing;

import org.jspecify.annotations.NullMarked;
