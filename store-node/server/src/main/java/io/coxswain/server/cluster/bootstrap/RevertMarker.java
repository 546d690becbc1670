package io.coxswain.server.cluster.bootstrap;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.fault.FaultCode;
import io.coxswain.server.base.fault.StoreFault;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;

/// Records that this member has lost entries that it once had on disk. It may have lost votes too,
/// so it must never vote again. The marker is needed because the peer that reported the loss
/// forgets it on restart.
public final class RevertMarker {
  private final AtomicFile file;

  public RevertMarker(Disk disk) {
    this.file = new AtomicFile(disk, DataLayout.MEMBER, "reverted");
  }

  /// Writes the marker, and returns the fault with which this process must exit.
  ///
  /// @param index the index of an entry that this member once had, according to `peer`
  public StoreFault record(long peer, long index) {
    String evidence = "member %x remembers that it had Raft log entry %d".formatted(peer, index);
    StoreFault fault = dataRevertedFault(evidence);
    try {
      file.replace(evidence);
    } catch (IOException unwritable) {
      fault.addSuppressed(unwritable);
    }
    return fault;
  }

  /// @throws StoreFault `DATA_REVERTED` if an earlier process wrote the marker
  void requireAbsent() throws IOException {
    if (file.exists()) {
      throw dataRevertedFault(file.readText());
    }
  }

  /// Deletes the marker for a quorum recovery, which accepts lost entries and starts a term in
  /// which no other member votes.
  void clear() throws IOException {
    file.delete();
  }

  private static StoreFault dataRevertedFault(String evidence) {
    return new StoreFault(
        FaultCode.DATA_REVERTED,
        "This member's data directory was reverted to an older copy, or its disk lost synced"
            + " writes",
        evidence,
        "It must not vote again. Remove it from the cluster and add a new member with an empty data"
            + " directory.");
  }
}
