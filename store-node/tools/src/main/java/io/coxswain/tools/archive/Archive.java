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

  /// @param clusterId in hex
  /// @param number from 1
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

  /// The id of a backup that begins now.
  public static String idAt(Instant now) {
    return Manifests.TIME.format(now);
  }

  public String clusterId() {
    return clusterId;
  }

  /// Tells apart the archives of one cluster ID.
  public int number() {
    return number;
  }

  public String location() {
    return store.locate(directory);
  }

  /// See [Codec#keyId()].
  public String keyId() {
    return codec.keyId();
  }

  /// The verified snapshots that are there now, in the order of the log.
  public List<Manifest> backups() throws IOException {
    List<String> names = store.list(snapshots);
    return manifests.read(names).stream()
        .filter(
            backup -> names.stream().anyMatch(name -> name.startsWith(backup.getId() + SNAPSHOT)))
        .sorted(Comparator.comparingLong(Manifest::getIndex))
        .toList();
  }

  /// The manifests that [#backups()] has rejected, the newest first.
  List<Manifests.Rejected> rejected() {
    return manifests.rejected();
  }

  /// Fails if [#backups()] has met a manifest of a later release. Its objects cannot be told from garbage, so nothing may be changed.
  public void requireKnownFormat() throws FormatTooNew {
    for (Manifests.Rejected manifest : rejected()) {
      manifest.requireKnownFormat();
    }
  }

  /// Brings a snapshot file into the form in which it is stored.
  public void pack(String id, Path file, Path packed) throws IOException {
    codec.encode(snapshotKey(id), file, packed);
  }

  public void putSnapshot(String id, Path packed) throws IOException {
    store.put(snapshotKey(id), packed);
  }

  /// Makes the snapshot count.
  public void putManifest(Manifest manifest) throws IOException {
    manifests.put(manifest);
  }

  /// Removes a snapshot that has no manifest.
  public void discardSnapshot(String id) throws IOException {
    store.delete(snapshotKey(id));
  }

  /// Fetches a snapshot file, and checks it against its manifest.
  public void getSnapshot(Manifest backup, Path file) throws IOException {
    requireKeyOf(backup);
    get(snapshotKey(backup.getId()), file);
    if (!sha256(file).equals(backup.getSha256())) {
      throw new IOException(
          "backup %s is damaged: it does not match the checksum in its manifest; restore another backup"
              .formatted(backup.getId()));
    }
  }

  void requireKeyOf(Manifest backup) throws IOException {
    if (!backup.getKeyId().equals(keyId())) {
      throw new IOException(
          "backup %s was written with %s, but %s is configured"
              .formatted(backup.getId(), describeKey(backup.getKeyId()), describeKey(keyId())));
    }
  }

  private static String describeKey(String id) {
    return id.isEmpty() ? "no encryption key" : "the encryption key " + id;
  }

  /// In hex.
  public static String sha256(Path file) throws IOException {
    return MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString();
  }

  private String snapshotKey(String id) {
    return snapshots + id + SNAPSHOT + codec.suffix();
  }

  private void get(String key, Path file) throws IOException {
    try (Scratch work = scratch.child()) {
      store.get(key, work.file("stored"));
      codec.decode(key, work.file("stored"), file);
    }
  }

  /// @param batches a file of them, each after its length, with the entries from `first` to `last`
  public void putSegment(long first, long last, Path batches) throws IOException {
    String key = log + Segment.of(first, last, codec).name();
    try (Scratch work = scratch.child()) {
      codec.encode(key, batches, work.file("stored"));
      store.put(key, work.file("stored"));
    }
  }

  SegmentReader open(Segment segment) throws IOException {
    Scratch work = scratch.child();
    try {
      get(log + segment.name(), work.file("batches"));
      return new SegmentReader(this, segment, work, work.file("batches"));
    } catch (IOException | RuntimeException failed) {
      work.close();
      throw failed;
    }
  }

  /// The segments that end at this index or later, by their last index.
  List<Segment> segmentsFrom(long index) throws IOException {
    List<Segment> found = new ArrayList<>();
    store.visit(
        log,
        Segment.digits(index),
        name -> {
          Segment.parse(name).ifPresent(found::add);
          return true;
        });
    return found;
  }

  /// The segments that follow an index without a gap.
  ///
  /// @param end the last index in them
  /// @param broken whether there are others beyond
  record Chain(List<Segment> segments, long end, boolean broken) {}

  Chain chainAfter(long index) throws IOException {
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
  public long endOfLog(Manifest backup) throws IOException {
    return chainAfter(backup.getIndex()).end();
  }

  /// Removes the expired backups, all snapshot files older than the kept ones, and the log before those. May be cut off anywhere.
  ///
  /// @param kept at least one, in the order of [#backups()]
  public void prune(List<Manifest> kept, List<Manifest> expired) throws IOException {
    requireKnownFormat();
    Set<String> expiredIds = expired.stream().map(Manifest::getId).collect(Collectors.toSet());
    String oldest = kept.stream().map(Manifest::getId).min(Comparator.naturalOrder()).orElseThrow();
    // Backwards, a manifest comes before its snapshot.
    for (String name : store.list(snapshots).reversed()) {
      Matcher id = Manifests.OF_A_BACKUP.matcher(name);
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
