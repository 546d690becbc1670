package io.coxswain.server.cluster.state;

import io.coxswain.raft.Entry;
import io.coxswain.server.base.disk.AtomicFile;
import io.coxswain.server.base.disk.DataLayout;
import io.coxswain.server.base.world.Disk;
import io.coxswain.server.statemachine.apply.ApplyFailure;
import io.coxswain.server.statemachine.apply.LargeEntryObserver;
import io.coxswain.server.statemachine.apply.StateMachine;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records in the file `member/applying` which large entry is being applied (decision 084). A
/// process that runs out of memory cannot report anything, so this file is how the next start
/// learns of the entry.
///
/// The next start applies that entry alone, before it serves clients or peers. If the process
/// crashes again, later starts log `APPLY_FAILED` just before they retry.
///
/// The file only improves the diagnosis, so an I/O error on it never stops the member.
public final class LargeEntryMarker implements LargeEntryObserver {
  private static final Logger LOG = LoggerFactory.getLogger(LargeEntryMarker.class);
  private static final Pattern FORMAT = Pattern.compile("(\\d{1,18}) (\\d{1,18})( alone)?");

  private final AtomicFile file;

  /// The index of the entry that the marker file names, or 0 if there is no marker file.
  private long markedIndex;

  private boolean retrying;

  private record Mark(long index, long term, boolean alone) {}

  public LargeEntryMarker(Disk disk) {
    this.file = new AtomicFile(disk, DataLayout.MEMBER, "applying");
  }

  @Override
  public void onEntryStarted(Entry entry) {
    if (!retrying && markedIndex != entry.index()) {
      write(entry, false);
    }
  }

  @Override
  public void onGroupFinished() {
    if (!retrying && markedIndex != 0) {
      delete();
    }
  }

  /// Applies the log up to and including the marked entry, if the previous process left a marker.
  ///
  /// @param log returns a batch of entries that starts at an index, or none if it lacks that index
  public void retryMarkedEntry(StateMachine state, LongFunction<List<Entry>> log) {
    Optional<Mark> found = read();
    if (found.isEmpty()) {
      return;
    }
    Mark mark = found.get();
    retrying = true;
    try {
      // The marked entry was committed. If the log has an entry with the same index and term, all
      // entries up to it are therefore committed and safe to apply.
      Optional<Entry> entry =
          log.apply(mark.index()).stream().findFirst().filter(one -> one.term() == mark.term());
      if (entry.isPresent() && applyEntriesBefore(mark.index(), state, log)) {
        applyInIsolation(entry.get(), mark.alone(), state);
      }
    } catch (RuntimeException reported) {
      delete();
      throw reported;
    } finally {
      retrying = false;
    }
    delete();
  }

  /// Applies the entries before `index`, and returns whether all of them are applied.
  private static boolean applyEntriesBefore(
      long index, StateMachine state, LongFunction<List<Entry>> log) {
    while (state.appliedMetadata().index() + 1 < index) {
      List<Entry> next = log.apply(state.appliedMetadata().index() + 1);
      if (next.isEmpty()) {
        return false;
      }
      var _ = state.apply(next.stream().filter(entry -> entry.index() < index).toList());
    }
    return state.appliedMetadata().index() + 1 == index;
  }

  private void applyInIsolation(Entry entry, boolean failedAlone, StateMachine state) {
    if (failedAlone) {
      LOG.error(ApplyFailure.outOfMemory(entry).getMessage());
    } else {
      LOG.atWarn()
          .addKeyValue("index", entry.index())
          .log("the member stopped while it applied a large entry; applying that entry alone");
      write(entry, true);
    }
    var _ = state.apply(List.of(entry));
    LOG.atInfo().addKeyValue("index", entry.index()).log("applied the large entry");
  }

  private Optional<Mark> read() {
    try {
      Matcher fields = FORMAT.matcher(file.exists() ? file.readText() : "");
      return fields.matches()
          ? Optional.of(
              new Mark(
                  Long.parseLong(fields.group(1)),
                  Long.parseLong(fields.group(2)),
                  fields.group(3) != null))
          : Optional.empty();
    } catch (IOException failed) {
      warn(failed);
      delete();
      return Optional.empty();
    }
  }

  private void write(Entry entry, boolean alone) {
    markedIndex = entry.index();
    try {
      file.replace(entry.index() + " " + entry.term() + (alone ? " alone" : ""));
    } catch (IOException failed) {
      warn(failed);
    }
  }

  private void delete() {
    markedIndex = 0;
    try {
      file.delete();
    } catch (IOException failed) {
      warn(failed);
    }
  }

  private void warn(IOException failed) {
    LOG.atWarn()
        .addKeyValue("path", file)
        .addKeyValue("reason", failed.getMessage())
        .log("cannot use the file that names a large entry; continuing without it");
  }
}
