package io.coxswain.server.cluster.consensus;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;

/// Counts the starts of a member. The count is part of every request ID, and is durable before the
/// first ID is issued. If disk corruption lowered it, IDs would repeat, so [AtomicFile] rejects a
/// corrupt file.
public final class BootCounter {
  private BootCounter() {}

  /// Increments the counter and returns it: 1 for the first start. The old value stays intact until
  /// the new one is durable.
  ///
  /// @param disk must contain the directory [DataLayout#MEMBER]
  public static long next(Disk disk) throws IOException {
    AtomicFile file = new AtomicFile(disk, DataLayout.MEMBER, "boot-counter");
    long next = file.exists() ? Long.parseLong(file.readText()) + 1 : 1;
    file.replace(Long.toString(next));
    return next;
  }
}
