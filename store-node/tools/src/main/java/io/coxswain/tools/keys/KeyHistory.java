package io.coxswain.tools.keys;

import com.google.protobuf.ByteString;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.tools.archive.LogScan;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/// Applies entries, and prints the changes that they make to a range of keys.
public record KeyHistory(KeyRange range, HistoryPrinter printer) implements LogScan.Applier {
  @Override
  public void apply(Replica state, List<ByteString> entries, Instant readAt) throws IOException {
    state.applyWithObserver(
        entries,
        change -> {
          if (range.contains(change.event().getKv().getKey())) {
            printer.print(change, readAt);
          }
        });
    printer.flush();
  }
}
