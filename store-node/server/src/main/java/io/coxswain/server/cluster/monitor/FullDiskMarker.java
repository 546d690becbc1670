package io.coxswain.server.cluster.monitor;

import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records, also across a restart, that this member raised the NOSPACE alarm because of its disk and may therefore clear it.
///
/// The file is empty, because a full disk has no room for content. Any content is ignored.
final class FullDiskMarker {
  private static final Logger LOG = LoggerFactory.getLogger(FullDiskMarker.class);
  private static final String PATH = DataLayout.MEMBER + "/disk-was-full";

  private final Disk disk;
  private boolean set;
  private boolean unsaved;

  FullDiskMarker(Disk disk) {
    this.disk = disk;
  }

  boolean isSet() throws IOException {
    return set || disk.exists(PATH);
  }

  /// Sets the marker. It stays set in memory even if the file cannot be created.
  void set() {
    set = true;
    save();
  }

  /// Tries again to create the file, if that has failed. Some file systems need free space even for an empty file.
  void retrySave() {
    if (unsaved) {
      save();
    }
  }

  void clear() throws IOException {
    set = false;
    unsaved = false;
    if (disk.exists(PATH)) {
      disk.delete(PATH);
      disk.syncDirectory(DataLayout.MEMBER);
    }
  }

  private void save() {
    try {
      if (!disk.exists(PATH)) {
        disk.create(PATH).close();
      }
      disk.syncDirectory(DataLayout.MEMBER);
      unsaved = false;
    } catch (IOException failure) {
      if (!unsaved) {
        LOG.atWarn()
            .addKeyValue("reason", failure.getMessage())
            .log(
                "failed to record the cause of the NOSPACE alarm, and will retry; if the member"
                    + " restarts first, you must disarm the alarm manually");
      }
      unsaved = true;
    }
  }
}
