package io.coxswain.tools.archive;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/// The objects of one history of a cluster. Thread-safe.
///
/// ```
/// CLUSTER_ID[.NUMBER]/              see [Archives]
///   writer.json                     see [WriterFile]
///   snapshots/ID.db.gz[.enc]        etcd's snapshot file
///   snapshots/ID.json               its manifest: written last, removed first
///   log/LAST-FIRST.log.gz[.enc]     entries by index; segments may overlap
/// ```
public final class Archive {
  private static final String SNAPSHOT = ".db";

  private final ObjectStore store;
  private final String clusterId;
  private final int number;
  private final Codec codec;
  private final Scratch scratch;
  private final String directory;
  private final String snapshots;
  private final String log;
  private final Manifests manifests;

  /// @param clusterId the cluster ID in hex
  /// @param number the archive's number within that cluster ID, starting at 1
  Archive(Archives parent, String clusterId, int number) {
    this.store = parent.store();
    this.clusterId = clusterId;
    this.number = number;
    this.codec = parent.codec();
    this.scratch = parent.scratch();
    this.directory = number == 1 ? clusterId : clusterId + "." + number;
    this.snapshots = directory + "/snapshots/";
    this.log = directory + "/log/";
    this.manifests = new Manifests(store, snapshots, new ManifestFormat(clusterId, codec), scratch);
  }

  /// The ID of a backup that starts at this time.
  public static String backupIdAt(Instant now) {
    return Manifests.ID_FORMAT.format(now);
  }

  public String clusterId() {
    return clusterId;
  }

  /// The number that distinguishes the archives of one cluster ID.
  public int number() {
    return number;
  }

  public String location() {
    return store.locationOf(directory);
  }

  public WriterFile writerFile() {
    return new WriterFile(store, directory + "/", scratch);
  }

  /// See [Codec#keyId()].
  public String encryptionKeyId() {
    return codec.keyId();
  }

  /// Lists the verified snapshots in the object store, ordered by Raft index.
  public List<Manifest> backups() throws IOException {
    List<String> names = store.list(snapshots);
    return manifests.read(names).stream()
        .filter(
            backup -> names.stream().anyMatch(name -> name.startsWith(backup.getId() + SNAPSHOT)))
        .sorted(Comparator.comparingLong(Manifest::getIndex))
        .toList();
  }

  /// Whether a backup was taken under this value of `--cluster-name`.
  public boolean belongsTo(String clusterName) throws IOException {
    return backups().stream().anyMatch(backup -> backup.getClusterName().equals(clusterName));
  }

  /// The manifests that [#backups()] has rejected, the newest first.
  List<Manifests.Rejected> rejectedManifests() {
    return manifests.listRejected();
  }

  /// Throws if [#backups()] has found a manifest in a newer format. The objects of such a backup
  /// are indistinguishable from garbage, so the archive must not be modified.
  public void requireKnownFormat() throws FormatTooNew {
    for (Manifests.Rejected manifest : rejectedManifests()) {
      manifest.requireKnownFormat();
    }
  }

  /// Compresses a snapshot file for upload, and encrypts it if a key is configured.
  public void encodeSnapshot(String id, Path file, Path packed) throws IOException {
    codec.encode(snapshotKey(id), file, packed);
  }

  public void putSnapshot(String id, Path packed) throws IOException {
    store.put(snapshotKey(id), packed);
  }

  /// Stores a manifest, which makes its snapshot visible as a backup.
  public void putManifest(Manifest manifest) throws IOException {
    manifests.put(manifest);
  }

  /// Removes a snapshot that has no manifest.
  public void discardSnapshot(String id) throws IOException {
    store.delete(snapshotKey(id));
  }

  /// Fetches a snapshot file, and checks it against its manifest.
  public void getSnapshot(Manifest backup, Path file) throws IOException {
    requireMatchingEncryptionKey(backup);
    downloadAndDecode(snapshotKey(backup.getId()), file);
    if (!sha256(file).equals(backup.getSha256())) {
      throw new IOException(
          "backup %s is damaged: it does not match the checksum in its manifest; restore another backup"
              .formatted(backup.getId()));
    }
  }

  void requireMatchingEncryptionKey(Manifest backup) throws IOException {
    if (!backup.getKeyId().equals(encryptionKeyId())) {
      throw new IOException(
          "backup %s was written with %s, but %s is configured"
              .formatted(
                  backup.getId(), describeKey(backup.getKeyId()), describeKey(encryptionKeyId())));
    }
  }

  private static String describeKey(String id) {
    return id.isEmpty() ? "no encryption key" : "the encryption key " + id;
  }

  /// Returns the file's SHA-256 in hex.
  public static String sha256(Path file) throws IOException {
    return MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString();
  }

  private String snapshotKey(String id) {
    return snapshots + id + SNAPSHOT + codec.suffix();
  }

  private void downloadAndDecode(String key, Path file) throws IOException {
    try (Scratch work = scratch.createChild()) {
      store.get(key, work.file("stored"));
      codec.decode(key, work.file("stored"), file);
    }
  }

  /// @param batches a file of length-delimited batches with the entries from `first` to `last`
  public void putSegment(long first, long last, Path batches) throws IOException {
    String key = log + Segment.of(first, last, codec).name();
    try (Scratch work = scratch.createChild()) {
      codec.encode(key, batches, work.file("stored"));
      store.put(key, work.file("stored"));
    }
  }

  SegmentReader open(Segment segment) throws IOException {
    Scratch work = scratch.createChild();
    try {
      downloadAndDecode(log + segment.name(), work.file("batches"));
      return new SegmentReader(this, segment, work, work.file("batches"));
    } catch (IOException | RuntimeException failed) {
      work.close();
      throw failed;
    }
  }

  /// The segments that end at this index or later, ordered by their last index.
  List<Segment> segmentsFrom(long index) throws IOException {
    List<Segment> found = new ArrayList<>();
    store.visit(
        log,
        Segment.paddedIndex(index),
        name -> {
          Segment.parse(name).ifPresent(found::add);
          return true;
        });
    return found;
  }

  /// The segments that follow an index without a gap.
  ///
  /// @param end the last index in these segments
  /// @param broken whether a gap and more segments follow
  record Chain(List<Segment> segments, long end, boolean broken) {}

  Chain contiguousSegmentsAfter(long index) throws IOException {
    List<Segment> later = segmentsFrom(index + 1);
    List<Segment> joined = new ArrayList<>();
    long end = index;
    for (Segment segment : later) {
      if (segment.first() <= end + 1 && segment.last() > end) {
        joined.add(segment);
        end = segment.last();
      }
    }
    return new Chain(joined, end, !later.isEmpty() && later.getLast().last() > end);
  }

  /// The last index that can be restored from a backup.
  public long lastRestorableIndex(Manifest backup) throws IOException {
    return contiguousSegmentsAfter(backup.getIndex()).end();
  }

  /// Deletes the expired backups, and all snapshot files and log segments older than the kept
  /// backups. It is safe to interrupt at any point.
  ///
  /// @param kept at least one backup, in the order of [#backups()]
  public void prune(List<Manifest> kept, List<Manifest> expired) throws IOException {
    requireKnownFormat();
    Set<String> expiredIds = expired.stream().map(Manifest::getId).collect(Collectors.toSet());
    String oldest = kept.stream().map(Manifest::getId).min(Comparator.naturalOrder()).orElseThrow();
    // Reverse order deletes each manifest before its snapshot.
    for (String name : store.list(snapshots).reversed()) {
      Matcher id = Manifests.BACKUP_OBJECT_NAME.matcher(name);
      if (id.matches() && (id.group(1).compareTo(oldest) < 0 || expiredIds.contains(id.group(1)))) {
        store.delete(snapshots + name);
      }
    }
    store.visit(
        log,
        "",
        name -> {
          Optional<Segment> segment = Segment.parse(name);
          boolean needed =
              segment.filter(found -> found.last() > kept.getFirst().getIndex()).isPresent();
          if (segment.isPresent() && !needed) {
            store.delete(log + name);
          }
          return !needed;
        });
  }
}
