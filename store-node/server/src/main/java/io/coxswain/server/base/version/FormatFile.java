package io.coxswain.server.base.version;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;

/// The format number of a data directory. A member reads it before the WAL and the state store, so that it never mistakes a newer format
/// for corruption. A directory without the file has format 1 or 2.
public final class FormatFile {
  private final AtomicFile file;

  public FormatFile(Disk disk) {
    this.file = new AtomicFile(disk, DataLayout.MEMBER, DataLayout.FORMAT_FILE);
  }

  /// The feature level whose format the directory has.
  ///
  /// @throws io.coxswain.server.base.fault.StoreFault `FORMAT_TOO_NEW` if this version cannot read the directory
  public FeatureLevel read() throws IOException {
    if (!file.exists()) {
      return FeatureLevel.LOWEST;
    }
    try {
      return FeatureLevel.requireFormat(Integer.parseInt(file.readText()), "The data directory");
    } catch (NumberFormatException malformed) {
      throw new IOException(file + " does not contain a format number", malformed);
    }
  }

  /// Durably records the format of a level, unless the directory has it already.
  public void raiseTo(FeatureLevel level) throws IOException {
    if (read().isBelow(level)) {
      file.replace(Integer.toString(level.format()));
    }
  }
}
