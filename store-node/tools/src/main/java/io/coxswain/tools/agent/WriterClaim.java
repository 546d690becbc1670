package io.coxswain.tools.agent;

import io.coxswain.api.backup.WriterRecord;
import io.coxswain.tools.agent.BackupSource.Identity;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Times;
import io.coxswain.tools.storage.StorageFailure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides whether this agent may write to an archive, or another cluster with the same IDs does
/// (decision 053). Thread-safe.
///
/// The writer renews a [WriterRecord] in the archive. Addresses tell most copies from the original.
/// A copy at the same addresses has had an election of its own, so the Raft term tells them apart.
final class WriterClaim {
  static final Duration RENEW_EVERY = Duration.ofSeconds(20);

  /// A writer is silent if it has not renewed its record for this long.
  private static final Duration SILENCE = RENEW_EVERY.multipliedBy(3);

  /// The number of renewals that prove another live cluster. The first one that this agent sees may
  /// carry a term from before the last election.
  private static final int RENEWALS_AS_PROOF = 2;

  private final Agent.Parts parts;
  private final Archive archive;
  private final long agentId;

  private @Nullable WriterRecord stored;
  private Instant changedAt = Instant.EPOCH;
  private Instant allowedAt = Instant.EPOCH;

  /// Another agent of this cluster.
  private long siblingId;

  /// The record of a silent writer, which this agent may replace.
  private @Nullable WriterRecord abandoned;

  private boolean written;
  private boolean takenOver;
  private long ownTerm;
  private int foreignRenewals;
  private boolean otherClusterSeen;

  /// Compares the cluster's history with the archive as it is stored now.
  interface HistoryCheck {
    boolean continuesArchive() throws IOException;
  }

  WriterClaim(Agent.Parts parts, Archive archive, long agentId) {
    this.parts = parts;
    this.archive = archive;
    this.agentId = agentId;
  }

  /// Checks an archive whose history the cluster continues.
  ///
  /// @return false while it is open whether the archive's writer is another live cluster
  /// @throws ArchiveInUse if the archive belongs to another cluster
  synchronized boolean mayWrite(HistoryCheck history) throws IOException {
    WriterRecord other = readOtherWriter();
    if (other == null) {
      return true;
    }
    Identity own = parts.source().identify();
    if (otherClusterSeen || !sharesAddress(own, other)) {
      throw new ArchiveInUse(archive, other);
    }
    boolean sameTerm = own.term() == other.getTerm();
    if (!sameTerm && !isSilent(other)) {
      requireNoProofOf(other, own);
      return false;
    }
    // The other agent may have added to the archive since this one opened it.
    if (!history.continuesArchive()) {
      throw new ArchiveInUse(archive, other);
    }
    if (sameTerm) {
      siblingId = other.getAgentId();
    } else {
      abandoned = other;
      takenOver = true;
    }
    foreignRenewals = 0;
    return true;
  }

  /// Throws unless this agent may write. The members need not respond while the record is this
  /// agent's, so that the last writes of a lost cluster are still uploaded.
  synchronized void requireAllowed(HistoryCheck history) throws IOException {
    Instant now = parts.clock().instant();
    if (Duration.between(allowedAt, now).abs().compareTo(RENEW_EVERY) < 0) {
      return;
    }
    if (!mayWrite(history)) {
      throw undecided();
    }
    if (stored == null || stored.getAgentId() != agentId) {
      try {
        write(parts.source().identify());
      } catch (StorageFailure _) {
        // A full storage must not stop the pruning that frees it. The next renewal reports it.
      }
    }
    allowedAt = now;
  }

  /// Renews the record, unless the archive has got another writer.
  synchronized void renew(Identity own, HistoryCheck history) throws IOException {
    Instant now = parts.clock().instant();
    allowedAt = Instant.EPOCH;
    if (!mayWrite(history)) {
      throw undecided();
    }
    allowedAt = now;
    write(own);
  }

  /// Lets the next agent at these addresses start without waiting.
  synchronized void release() throws IOException {
    if (readOtherWriter() == null && stored != null && stored.getAgentId() == agentId) {
      archive.writerFile().write(stored.toBuilder().setReleased(true).build());
    }
  }

  /// Throws unless the cluster may start another archive beside this one, which it cannot continue.
  /// A second archive makes every restore choose, so a copy must not start one.
  synchronized void requireSuccessorAllowed() throws IOException {
    WriterRecord other = readOtherWriter();
    if (other == null || written) {
      return;
    }
    Identity own = parts.source().identify();
    if (!sharesAddress(own, other)) {
      // A quorum recovery at another site has new addresses and a new incarnation ID.
      if (!isSilent(other) || own.position().getIncarnation() == other.getIncarnation()) {
        throw new ArchiveInUse(archive, other);
      }
    } else if (other.getTakenOver()) {
      // The writer may be the copy, and this cluster the original that has returned.
      return;
    } else if (otherClusterSeen) {
      throw new ArchiveInUse(archive, other);
    } else if (!isSilent(other)) {
      requireNoProofOf(other, own);
      throw undecided();
    }
  }

  /// The time of the record's last renewal, or the epoch if there is no record.
  synchronized Instant readRenewalTime() throws IOException {
    var _ = readOtherWriter();
    return stored == null ? Instant.EPOCH : Times.toInstant(stored.getRenewedAt());
  }

  /// Reads the record, and returns it unless this agent may replace it without a check.
  private @Nullable WriterRecord readOtherWriter() throws IOException {
    WriterRecord found = archive.writerFile().read().orElse(null);
    if (!Objects.equals(found, stored)) {
      changedAt = parts.clock().instant();
      foreignRenewals += stored == null ? 0 : 1;
      stored = found;
    }
    if (found == null) {
      otherClusterSeen = false;
    } else {
      takenOver |= found.getTakenOver();
      if (found.getAgentId() != agentId
          && found.getAgentId() != siblingId
          && !found.equals(abandoned)) {
        return found;
      }
    }
    foreignRenewals = 0;
    return null;
  }

  private void requireNoProofOf(WriterRecord other, Identity own) throws ArchiveInUse {
    if (own.term() != ownTerm) {
      ownTerm = own.term();
      foreignRenewals = 0;
    }
    if (foreignRenewals >= RENEWALS_AS_PROOF) {
      otherClusterSeen = true;
      throw new ArchiveInUse(archive, other);
    }
  }

  private boolean isSilent(WriterRecord other) {
    Instant limit = parts.clock().instant().minus(SILENCE);
    return !changedAt.isAfter(limit) || !isRenewedAfter(other, limit);
  }

  /// Whether any agent has recently renewed the archive's record.
  static boolean hasLivingWriter(Archive archive, Instant now) throws IOException {
    return archive
        .writerFile()
        .read()
        .filter(found -> isRenewedAfter(found, now.minus(SILENCE)))
        .isPresent();
  }

  private static boolean isRenewedAfter(WriterRecord writer, Instant limit) {
    return !writer.getReleased() && Times.toInstant(writer.getRenewedAt()).isAfter(limit);
  }

  private static boolean sharesAddress(Identity own, WriterRecord other) {
    return !Collections.disjoint(own.reachedAt(), other.getAddressesList());
  }

  private void write(Identity own) throws IOException {
    WriterRecord renewed =
        WriterRecord.newBuilder()
            .setAgentId(agentId)
            .addAllAddresses(own.addresses())
            .setTerm(own.term())
            .setIncarnation(own.position().getIncarnation())
            .setRenewedAt(Times.toTimestamp(parts.clock().instant()))
            .setTakenOver(takenOver)
            .build();
    archive.writerFile().write(renewed);
    stored = renewed;
    written = true;
  }

  private IOException undecided() {
    return new IOException(
        ("another agent has recently written to %s; this agent waits up to %d s to see whether"
                + " that one has stopped or backs up another cluster")
            .formatted(archive.location(), SILENCE.toSeconds()));
  }
}
