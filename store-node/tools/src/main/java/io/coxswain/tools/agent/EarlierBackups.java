package io.coxswain.tools.agent;

import io.coxswain.api.backup.Manifest;
import io.coxswain.api.backup.SearchResult;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Archives;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Looks for the backups of a cluster name, which a new cluster with that name must not ignore.
public final class EarlierBackups {
  private EarlierBackups() {}

  /// @throws IOException also if an archive has only unreadable manifests, because it may belong to
  ///     that name
  public static SearchResult search(Archives archives, String clusterName, Instant now)
      throws IOException {
    List<Archive> all = archives.listWithBackups();
    List<SearchResult.History> found = new ArrayList<>();
    for (Archive archive : all) {
      List<Manifest> backups = archive.backups();
      if (backups.isEmpty()) {
        throw new IOException(
            "%s has no readable manifest, so its cluster is unknown; see coxswain-store backup list"
                .formatted(archive.location()));
      }
      if (archive.belongsTo(clusterName)) {
        found.add(
            SearchResult.History.newBuilder()
                .setClusterId(Archives.nameOf(archive, all))
                .setNewestBackup(
                    backups.stream()
                        .map(Manifest::getId)
                        .max(Comparator.naturalOrder())
                        .orElseThrow())
                .setLivingWriter(WriterClaim.hasLivingWriter(archive, now))
                .build());
      }
    }
    // A backup's ID is its start time.
    found.sort(Comparator.comparing(SearchResult.History::getNewestBackup).reversed());
    return SearchResult.newBuilder().addAllHistories(found).build();
  }
}
