package io.coxswain.server.cluster.state;

import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.base.world.StateStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records on disk that the state store is corrupt. Startup reads only part of the store, so a
/// restarted member would otherwise not notice the corruption.
public final class DamageMarker {
  private static final Logger LOG = LoggerFactory.getLogger(DamageMarker.class);

  private final Disk disk;
  private final AtomicFile file;

  public DamageMarker(Disk disk) {
    this.disk = disk;
    this.file = new AtomicFile(disk, DataLayout.MEMBER, "damaged");
  }

  /// Checks a state directory for corruption by reading all of its files.
  public interface Check {
    boolean isDamaged(String directory) throws IOException;
  }

  /// Writes the marker. A failure is only logged, because the disk is already known to be bad.
  public synchronized void record(StateStore.Damaged damage) {
    try {
      file.replace(String.valueOf(damage.getMessage()).getBytes(StandardCharsets.UTF_8));
    } catch (IOException unwritable) {
      LOG.atWarn()
          .addKeyValue("reason", unwritable.getMessage())
          .log("cannot record that the state store is damaged");
    }
  }

  /// Checks a store that was recorded as damaged, and removes the record if it is intact.
  public void clearIfStoreIsIntact(Check check) throws IOException {
    if (!file.exists()) {
      return;
    }
    LOG.warn("checking all files of the state store, because it was found damaged before");
    Optional<String> directory = new StateDirectory(disk).findCurrent();
    if (directory.isEmpty() || !disk.exists(directory.get()) || !check.isDamaged(directory.get())) {
      file.delete();
      LOG.info("the state store is intact");
    }
  }
}
