package io.coxswain.server.cluster.consensus;

import io.coxswain.raft.Entry;
import io.coxswain.raft.Input;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.cluster.timing.DiskMeter;
import io.coxswain.server.storage.wal.LogWriter;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the WAL writer's completed work to the consensus lane.
///
/// @param disk measures how long batches take
public record LogReports(DiskMeter disk, Mailbox<ConsensusEvent> consensus)
    implements LogWriter.Reports {
  private static final Logger LOG = LoggerFactory.getLogger(LogReports.class);

  @Override
  public boolean reportPersisted(long sequence) {
    disk.onPersisted(sequence);
    return consensus.offerUrgent(new ConsensusEvent.Persisted(sequence));
  }

  @Override
  public boolean reportReleased(long index) {
    return consensus.offer(new ConsensusEvent.Feed(new Input.Compacted(index)));
  }

  @Override
  public boolean deliverEntries(long from, List<Entry> entries) {
    LOG.atDebug().addKeyValue("index", from).log("read entries back from the WAL");
    return consensus.offer(new ConsensusEvent.Feed(new Input.EntriesRead(from, entries)));
  }
}
