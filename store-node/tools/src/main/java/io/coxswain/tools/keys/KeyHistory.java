package io.coxswain.tools.keys;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.Event;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.server.statemachine.apply.KeyChange;
import io.coxswain.tools.archive.LogScan;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/// Applies entries, and prints the changes that they make to a range of keys.
public record KeyHistory(KeyRange range, HistoryPrinter printer) implements LogScan.Applier {
  /// @param user empty without authentication, and for a member's own requests
  /// @param request the kind of request that made the change
  record Change(Event event, Instant time, ByteString user, String request) {
    static Change of(KeyChange change, Instant time) {
      return new Change(
          change.event(),
          time,
          ByteString.copyFromUtf8(change.user()),
          change.cause().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
  }

  @Override
  public void apply(Replica state, List<ByteString> entries, Instant readAt) throws IOException {
    state.applyObserved(
        entries,
        change -> {
          if (range.contains(change.event().getKv().getKey())) {
            printer.print(Change.of(change, readAt));
          }
        });
    printer.flush();
  }
}
