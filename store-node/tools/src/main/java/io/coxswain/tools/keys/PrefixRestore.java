package io.coxswain.tools.keys;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.text.KeyText;
import io.coxswain.client.Failures;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.keys.PrefixDiff.Action;
import io.coxswain.tools.keys.PrefixDiff.Difference;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;

/// Restores one prefix of a running cluster to a past state by writing new revisions. An instance
/// serves one restore.
///
/// It plans all changes before the first write, and compares the prefix again after the last. It
/// keeps no state between runs: a repeated restore finds the remaining differences.
public final class PrefixRestore {
  private final LiveCluster cluster;
  private final KeyRange prefix;
  private final Leases leases;
  private final Output output;
  private final RangeResponse start;
  private final Multiset<Action> counts = EnumMultiset.create(Action.class);
  private boolean skipsExpired;
  private boolean skipsLeased;
  private boolean detaches;

  /// Selects how to restore keys that are not attached to their former lease. Such a key can be a
  /// released lock, which nobody would release again, so by default it is skipped.
  ///
  /// @param detachExpired restore the key without a lease if the lease is gone
  /// @param recreateLeased attach the key to the lease again if the lease exists
  public record Leases(boolean detachExpired, boolean recreateLeased) {}

  /// The destinations of the restore's output. Each consumer receives whole lines.
  ///
  /// @param progress receives frequent progress messages, and may drop them
  public record Output(
      Consumer<String> changes, Consumer<String> messages, Consumer<String> progress) {}

  /// Records the cluster's current revision. Any later write to the prefix by another client counts
  /// as a conflict, so create the instance before the slow replay of the backups.
  public PrefixRestore(LiveCluster cluster, KeyRange prefix, Leases leases, Output output)
      throws IOException {
    this.cluster = cluster;
    this.prefix = prefix;
    this.leases = leases;
    this.output = output;
    this.start = cluster.countKeys(prefix);
  }

  /// Lists the changes without writing them, and throws if they would exceed a limit or quota.
  public void dryRun(Replica past) throws IOException {
    long revision = cluster.countKeys(prefix).getHeader().getRevision();
    SpaceCheck space = cluster.newSpaceCheck();
    new PrefixDiff(prefix, past, cluster, leases)
        .visit(revision, difference -> recordDifference(difference, space));
    printSummary();
    space.requireEnoughSpace();
    output.messages().accept("This was a dry run: nothing was changed.");
  }

  public void run(Replica past, Scratch scratch) throws IOException {
    PrefixDiff diff = new PrefixDiff(prefix, past, cluster, leases);
    Path deletes = scratch.file("deletes");
    Path puts = scratch.file("puts");
    SpaceCheck space;
    try {
      space = planChanges(diff, deletes, puts);
    } catch (IOException failed) {
      throw new IOException("nothing was restored: " + Failures.describe(failed), failed);
    }
    printSummary();
    space.requireEnoughSpace();
    if (changeCount() == 0) {
      output.messages().accept("There is nothing to change.");
      return;
    }
    String undo = "--revision " + startRevision() + (detaches ? " --recreate-leased" : "");
    output.messages().accept("To undo this restore, restore the same prefix with " + undo);
    GuardedWriter writer = new GuardedWriter(cluster, prefix, counts.size(), startRevision());
    try {
      // Deletions come first, so that a tenant at its key limit has room for the puts.
      applyPlannedChanges(deletes, writer);
      applyPlannedChanges(puts, writer);
      writer.flush();
      verify(diff, writer.revision());
    } catch (IOException failed) {
      throw new IOException(
          "the restore is incomplete after %d of %d changes: %s. Run the command again to finish it, or with %s to undo it"
              .formatted(writer.writtenCount(), changeCount(), Failures.describe(failed), undo),
          failed);
    }
    output
        .messages()
        .accept("Restored and verified the prefix at revision %d.".formatted(writer.revision()));
  }

  private long startRevision() {
    return start.getHeader().getRevision();
  }

  /// Writes the planned deletes and puts to files. It compares against the current revision,
  /// because the starting one may have been compacted during the replay.
  private SpaceCheck planChanges(PrefixDiff diff, Path deleteFile, Path putFile)
      throws IOException {
    RangeResponse now = cluster.countKeys(prefix);
    if (now.getCount() != start.getCount()) {
      throw new ConcurrentWrite("the prefix");
    }
    SpaceCheck space = cluster.newSpaceCheck();
    try (OutputStream deletes = new BufferedOutputStream(Files.newOutputStream(deleteFile));
        OutputStream puts = new BufferedOutputStream(Files.newOutputStream(putFile))) {
      diff.visit(
          now.getHeader().getRevision(),
          difference -> {
            if (difference.current().getModRevision() > startRevision()) {
              throw new ConcurrentWrite(KeyText.formatName(difference.wanted().getKey()));
            }
            recordDifference(difference, space);
            if (difference.needsWrite()) {
              GuardedWriter.toTxn(difference)
                  .writeDelimitedTo(difference.action() == Action.DELETE ? deletes : puts);
            }
          });
    }
    return space;
  }

  private void applyPlannedChanges(Path file, GuardedWriter writer) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      for (TxnRequest change = TxnRequest.parseDelimitedFrom(in);
          change != null;
          change = TxnRequest.parseDelimitedFrom(in)) {
        writer.add(change);
        output
            .progress()
            .accept("wrote " + writer.writtenCount() + " of " + changeCount() + " changes");
      }
    }
  }

  /// Compares the prefix again after the writes. The transaction guards miss concurrent deletions
  /// of other keys and, in a large prefix, any write to other keys.
  private void verify(PrefixDiff diff, long revision) throws IOException {
    diff.visit(
        revision,
        difference -> {
          output.progress().accept("verifying the prefix");
          if (difference.needsWrite()
              || (difference.action() == Action.SKIP
                  && difference.current().getModRevision() > startRevision())) {
            throw new ConcurrentWrite(KeyText.formatName(difference.wanted().getKey()));
          }
        });
  }

  private void recordDifference(Difference difference, SpaceCheck space) {
    space.add(difference);
    counts.add(difference.action());
    detaches |= difference.detachesFromLease();
    if (difference.action() == Action.SKIP) {
      skipsExpired |= difference.expiredLease() != 0;
      skipsLeased |= difference.expiredLease() == 0;
    }
    output.progress().accept("comparing the prefix");
    if (difference.action() != Action.KEEP) {
      output
          .changes()
          .accept(
              "%-6s  %s%s"
                  .formatted(
                      difference.action().name().toLowerCase(Locale.ROOT),
                      KeyText.formatName(difference.wanted().getKey()),
                      leaseNote(difference)));
    }
  }

  private static String leaseNote(Difference difference) {
    if (difference.expiredLease() != 0) {
      return "  (lease %x is gone)".formatted(difference.expiredLease());
    }
    long lease = difference.wanted().getLease();
    return lease == 0 ? "" : "  (lease %x)".formatted(lease);
  }

  private int changeCount() {
    return counts.size() - counts.count(Action.KEEP) - counts.count(Action.SKIP);
  }

  private void printSummary() {
    Consumer<String> messages = output.messages();
    messages.accept(
        "%d to create, %d to update, %d to delete, %d skipped, %d unchanged."
            .formatted(
                counts.count(Action.CREATE),
                counts.count(Action.UPDATE),
                counts.count(Action.DELETE),
                counts.count(Action.SKIP),
                counts.count(Action.KEEP)));
    if (counts.isEmpty()) {
      messages.accept(
          "Neither the backup nor the cluster has a key with this prefix. Check the prefix and the"
              + " time.");
    }
    if (skipsLeased) {
      messages.accept(
          "Keys that have left their lease are skipped, because they may be released locks."
              + " --recreate-leased attaches them again.");
    }
    if (skipsExpired) {
      messages.accept(
          "Keys whose lease is gone are skipped. --detach-expired restores them without a lease.");
    }
  }
}
