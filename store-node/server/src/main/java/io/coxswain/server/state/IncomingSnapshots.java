package io.coxswain.server.state;

import io.coxswain.raft.Message;
import io.coxswain.server.peer.SnapshotDamaged;
import java.io.IOException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks snapshots that have arrived, and puts them where the next step of the installation finds them. Blocks for as long as it takes to read one.
public final class IncomingSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingSnapshots.class);

  private final StateDirectory home;
  private final SnapshotCheck check;

  public IncomingSnapshots(StateDirectory home, SnapshotCheck check) {
    this.home = home;
    this.check = check;
  }

  /// Takes over a snapshot that lies complete and on disk in `directory`, then passes its message on.
  ///
  /// @param appliedIndex the last entry that this member has applied
  /// @param consensus takes the message, or answers false
  /// @throws IOException why it is refused: [SnapshotDamaged] if the files are not what was once written
  public void take(
      Message.InstallSnapshot message,
      String directory,
      long appliedIndex,
      Predicate<Message.InstallSnapshot> consensus)
      throws IOException {
    try {
      if (message.meta().index() <= appliedIndex) {
        // The log has overtaken the transfer, so consensus only acknowledges the message.
        home.discard(directory);
      } else {
        verify(directory);
        home.adopt(directory, message.meta().index());
      }
      if (!consensus.test(message)) {
        throw new IOException("this member is overloaded or stopping");
      }
    } catch (IOException failure) {
      LOG.atWarn()
          .addKeyValue("member", Long.toHexString(message.from()))
          .addKeyValue("index", message.meta().index())
          .addKeyValue("reason", failure.getMessage())
          .log("rejected a received snapshot");
      throw failure;
    }
  }

  private void verify(String directory) throws SnapshotDamaged {
    try {
      check.verify(directory);
    } catch (IOException damage) {
      throw new SnapshotDamaged(String.valueOf(damage.getMessage()));
    }
  }
}
