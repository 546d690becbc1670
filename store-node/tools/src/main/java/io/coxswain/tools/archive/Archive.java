package io.coxswain.tools.archive;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The objects of one cluster. Thread-safe.
///
/// ```
/// CLUSTER_ID/
///   snapshots/ID.db.gz[.enc]        etcd's snapshot file
///   snapshots/ID.json               its manifest: written last, removed first
///   log/LAST-FIRST.log.gz[.enc]     entries by index; segments may overlap
/// ```
public final class Archive {
  private static final Logger LOG = LoggerFactory.getLogger(Archive.class);
  private static final String MANIFEST = ".json";
  private static final String SNAPSHOT = ".db";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);
  private static final Pattern OF_A_BACKUP = Pattern.compile("(\\d{8}T[\\d.]{10}Z)\\..+");

  private final ObjectStore store;
  private final String clusterId;
  private final Codec codec;
  private final Scratch scratch;
  private final String snapshots;
  private final String log;

  private final ManifestFormat format;

  /// They never change, so each is read once.
  private final Map<String, Manifest> manifests = new ConcurrentHashMap<>();

  /// Why a manifest must not be used, by name.
  private final NavigableMap<String, String> rejected = new ConcurrentSkipListMap<>();

  /// @param clusterId in hex
  public Archive(ObjectStore store, String clusterId, Codec codec, Scratch scratch) {
    this.store = store;
    this.clusterId = clusterId;
    this.codec = codec;
    this.scratch = scratch;
    this.snapshots = clusterId + "/snapshots/";
    this.log = clusterId + "/log/";
    this.format = new ManifestFormat(clusterId, codec);
  }

  /// Those of all clusters that have a manifest in a store, even if it is rejected.
  public static List<Archive> all(ObjectStore store, Codec codec, Scratch scratch)
      throws IOException {
    List<Archive> found = new ArrayList<>();
    for (String name : store.list("")) {
      Archive archive = new Archive(store, name.replace("/", ""), codec, scratch);
      if (name.matches("[0-9a-f]{1,16}/")
          && (!archive.backups().isEmpty() || !archive.rejected.isEmpty())) {
        found.add(archive);
      }
    }
    return found;
  }

  /// The id of a backup that begins now.
  public static String idAt(Instant now) {
    return TIME.format(now);
  }

  public String clusterId() {
    return clusterId;
  }

  public String location() {
    return store.locate(clusterId);
  }

  /// See [Codec#keyId()].
  public String keyId() {
    return codec.keyId();
  }

  /// The verified snapshots that are there now, in the order of the log.
  public List<Manifest> backups() throws IOException {
    List<String> names = store.list(snapshots);
    manifests.keySet().retainAll(Set.copyOf(names));
    rejected.keySet().retainAll(Set.copyOf(names));
    List<Manifest> found = new ArrayList<>();
    for (String name : names) {
      String data = name.replace(MANIFEST, SNAPSHOT);
      if (name.endsWith(MANIFEST) && names.stream().anyMatch(other -> other.startsWith(data))) {
        manifest(name).ifPresent(found::add);
      }
    }
    found.sort(Comparator.comparingLong(Manifest::getIndex));
    return found;
  }

  private Optional<Manifest> manifest(String name) throws IOException {
    Matcher id = OF_A_BACKUP.matcher(name);
    if (!manifests.containsKey(name) && !rejected.containsKey(name) && id.matches()) {
      try (Scratch work = scratch.child()) {
        store.get(snapshots + name, work.file("manifest"));
        read(name, id.group(1), work.file("manifest"));
      }
    }
    return Optional.ofNullable(manifests.get(name));
  }

  private void read(String name, String id, Path file) {
    try {
      if (!name.equals(id + MANIFEST)) {
        return; // somebody's copy
      }
      manifests.put(name, format.decode(snapshots + name, id, TIME.parse(id, Instant::from), file));
    } catch (IOException | DateTimeParseException unusable) {
      rejected.put(name, String.valueOf(unusable.getMessage()));
      LOG.atWarn()
          .addKeyValue("path", store.locate(snapshots + name))
          .addKeyValue("reason", unusable.getMessage())
          .log("ignoring a backup because its manifest cannot be used");
    }
  }

  /// Describes the newest manifest that [#backups()] has rejected, if its backup began after `time`.
  public Optional<String> rejectedAfter(Instant time) {
    return Optional.ofNullable(rejected.tailMap(idAt(time) + MANIFEST, false).lastEntry())
        .map(last ->
            "the manifest %s cannot be used, because %s".formatted(last.getKey(), last.getValue()));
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
    try (Scratch work = scratch.child()) {
      String key = snapshots + manifest.getId() + MANIFEST;
      store.put(key, Files.writeString(work.file("manifest"), format.encode(key, manifest)));
    }
  }

  /// Removes a snapshot that has no manifest.
  public void discardSnapshot(String id) throws IOException {
    store.delete(snapshotKey(id));
  }

  /// Fetches a snapshot file, and checks it against its manifest.
  public void getSnapshot(Manifest backup, Path file) throws IOException {
    if (!backup.getKeyId().equals(keyId())) {
      throw new IOException(
          "backup %s was written with %s, but %s is configured"
              .formatted(backup.getId(), describeKey(backup.getKeyId()), describeKey(keyId())));
    }
    get(snapshotKey(backup.getId()), file);
    if (!sha256(file).equals(backup.getSha256())) {
      throw new IOException(
          "backup %s is damaged: it does not match the checksum in its manifest; restore another backup"
              .formatted(backup.getId()));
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

  void getSegment(Segment segment, Path batches) throws IOException {
    get(log + segment.name(), batches);
  }

  /// The segments that follow an index without a gap.
  ///
  /// @param end the last index in them
  /// @param broken whether there are others beyond
  record Chain(List<Segment> segments, long end, boolean broken) {}

  Chain chainAfter(long index) throws IOException {
    List<Segment> later = new ArrayList<>();
    store.visit(
        log,
        Segment.digits(index + 1),
        name -> {
          Segment.parse(name).ifPresent(later::add);
          return true;
        });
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
    Set<String> expiredIds = expired.stream().map(Manifest::getId).collect(Collectors.toSet());
    String oldest = kept.stream().map(Manifest::getId).min(Comparator.naturalOrder()).orElseThrow();
    // Backwards, a manifest comes before its snapshot.
    for (String name : store.list(snapshots).reversed()) {
      Matcher id = OF_A_BACKUP.matcher(name);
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
