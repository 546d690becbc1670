package io.coxswain.tools.command;

import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.storage.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Selects one archive of a storage location by the values of `--cluster-id` and `--backup`, and fails if they are ambiguous.
record ArchiveSelector(@Nullable String clusterId, @Nullable String backup) {
  static Optional<Manifest> newestBackup(Archive archive) throws IOException {
    return archive.backups().reversed().stream().findFirst();
  }

  Archive choose(List<Archive> all, ObjectStore store) throws IOException {
    if (all.isEmpty()) {
      throw new IOException(
          "there is no backup in %s; check that the prefix is the parent of the cluster ID directories"
              .formatted(store.locationOf("")));
    }
    List<Archive> matching = all.stream().filter(this::matchesClusterId).toList();
    if (matching.size() == 1) {
      return matching.getFirst();
    }
    boolean oneCluster = matching.stream().map(Archive::clusterId).distinct().count() == 1;
    List<String> known = new ArrayList<>();
    for (Archive one : oneCluster ? matching : all) {
      if (oneCluster && one.backups().stream().anyMatch(found -> found.getId().equals(backup))) {
        return one;
      }
      known.add(
          "%s (%s)"
              .formatted(
                  Archives.nameOf(one, all),
                  newestBackup(one)
                      .map(last -> last.getClusterName() + ", last backup " + last.getId())
                      .orElse("no usable backup")));
    }
    throw new IOException(
        "%s in %s: %s"
            .formatted(
                oneCluster
                    ? "the cluster was bootstrapped again or rolled back; name a backup, or specify"
                        + " one of its histories as the cluster ID"
                    : "specify one of the cluster IDs",
                store.locationOf(""),
                String.join(", ", known)));
  }

  private boolean matchesClusterId(Archive archive) {
    return clusterId == null
        || clusterId.equals(archive.clusterId())
        || clusterId.equals(archive.clusterId() + "." + archive.number());
  }
}
