/// **Reads and writes the files of a snapshot transfer.**
///
/// An interrupted transfer resumes after the bytes that both members have. The package uses only the disk, so the simulation runs it unchanged.
///
/// Start reading at [DepartingSnapshot], then [ArrivingSnapshot].
@NullMarked
package io.coxswain.server.cluster.peer.transfer;

import org.jspecify.annotations.NullMarked;
