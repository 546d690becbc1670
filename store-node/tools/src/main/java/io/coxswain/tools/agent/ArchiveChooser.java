package io.coxswain.tools.agent;

import io.coxswain.api.backup.AgentReport;
import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.FormatTooNew;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the archive that holds this cluster's Raft history. If every archive with this cluster ID
/// holds another history, it starts a new archive.
final class ArchiveChooser {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveChooser.class);

  private final Agent.Parts parts;

  /// The archives of the cluster ID, cached between attempts so that each manifest is fetched once.
  private List<Archive> candidates = List.of();

  /// The archives found to hold another history, by number. The result is cached because the
  /// members eventually discard the entries that proved the difference.
  private final Map<Integer, HistoryMismatch> otherHistories = new HashMap<>();

  /// The archive that cannot be compared with the cluster yet because the members are unavailable,
  /// or null.
  private volatile @Nullable Listing unconfirmed;

  private record Listing(Archive archive, List<Manifest> backups) {}

  record Choice(Archive archive, List<Manifest> backups, HistoryGuard guard) {}

  ArchiveChooser(Agent.Parts parts) {
    this.parts = parts;
  }

  /// Selects the archive to write to. Not thread-safe.
  ///
  /// @throws HistoryMismatch if a new archive is needed at feature level 1, because the previous
  ///     release would not find that archive
  Choice choose() throws IOException {
    candidates =
        parts.archives().listForCluster(parts.clusterId()).stream()
            .map(this::cachedInstance)
            .toList();
    HistoryMismatch newest = null;
    for (Archive archive : candidates.reversed()) {
      try {
        return open(archive);
      } catch (HistoryMismatch other) {
        otherHistories.put(archive.number(), other);
        newest = newest == null ? other : newest;
      }
    }
    if (newest == null) {
      return open(parts.archives().get(parts.clusterId(), 1));
    }
    if (parts.source().readOnSeparateConnection(0).getIncarnation() == 0) {
      throw newest;
    }
    Choice next = open(parts.archives().get(parts.clusterId(), candidates.getLast().number() + 1));
    LOG.atWarn()
        .addKeyValue("path", next.archive().location())
        .log(
            "starting a new backup directory because the cluster was bootstrapped again or rolled"
                + " back; the earlier backups stay until you delete them");
    return next;
  }

  private Archive cachedInstance(Archive listed) {
    return candidates.stream()
        .filter(known -> known.number() == listed.number())
        .findFirst()
        .orElse(listed);
  }

  private Choice open(Archive archive) throws IOException {
    List<Manifest> backups = archive.backups();
    try {
      HistoryGuard guard = new HistoryGuard(parts, archive, backups);
      unconfirmed = null;
      if (!guard.isArchiveConfirmed()) {
        requireNotRefusedEarlier(archive);
        LOG.atWarn()
            .addKeyValue("path", archive.location())
            .log(
                "the existing backups cannot be compared with the members' Raft log; if the cluster"
                    + " was bootstrapped again, use another prefix, or retention will expire them");
      }
      return new Choice(archive, backups, guard);
    } catch (StatusRuntimeException membersDown) {
      unconfirmed = new Listing(archive, backups);
      throw membersDown;
    } catch (HistoryMismatch | FormatTooNew refused) {
      unconfirmed = null;
      throw refused;
    }
  }

  private void requireNotRefusedEarlier(Archive archive) throws HistoryMismatch {
    HistoryMismatch earlier = otherHistories.get(archive.number());
    if (earlier != null) {
      throw earlier;
    }
  }

  /// Fills in the report before an archive is chosen, so that an agent that starts during an outage
  /// still reports the restorable backups.
  void fillReport(AgentReport.Builder report) {
    Listing listing = unconfirmed;
    if (listing == null) {
      report.setLocation(parts.archives().get(parts.clusterId(), 1).location());
      return;
    }
    report
        .setLocation(listing.archive().location())
        .setListed(true)
        .addAllBackups(listing.backups());
    if (!listing.backups().isEmpty()) {
      report.setRestorableUntil(listing.backups().getLast().getBeganAt());
    }
  }
}
