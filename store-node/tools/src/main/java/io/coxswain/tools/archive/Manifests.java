package io.coxswain.tools.archive;

import io.coxswain.api.backup.Manifest;
import io.coxswain.tools.storage.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The manifests of one archive. They never change, so each is fetched once. Thread-safe.
final class Manifests {
  /// The format of a backup ID, which is the backup's start time.
  static final DateTimeFormatter ID_FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  /// Matches the name of any object of a backup. Group 1 is the backup ID.
  static final Pattern BACKUP_OBJECT_NAME = Pattern.compile("(\\d{8}T[\\d.]{10}Z)\\..+");

  private static final Logger LOG = LoggerFactory.getLogger(Manifests.class);
  private static final String SUFFIX = ".json";

  private final ObjectStore store;
  private final String directory;
  private final ManifestFormat format;
  private final Scratch scratch;
  private final Map<String, Manifest> accepted = new ConcurrentHashMap<>();
  private final NavigableMap<String, Rejected> rejected = new ConcurrentSkipListMap<>();

  /// A manifest whose content must not be used.
  record Rejected(String id, Exception cause) {
    String describe() {
      return cause instanceof FormatTooNew
          ? String.valueOf(cause.getMessage())
          : "the manifest %s cannot be used, because %s".formatted(id + SUFFIX, cause.getMessage());
    }

    void requireKnownFormat() throws FormatTooNew {
      if (cause instanceof FormatTooNew tooNew) {
        throw tooNew;
      }
    }
  }

  Manifests(ObjectStore store, String directory, ManifestFormat format, Scratch scratch) {
    this.store = store;
    this.directory = directory;
    this.format = format;
    this.scratch = scratch;
  }

  /// The usable manifests in a listing of the directory. Copies such as `ID.old.json` are ignored.
  List<Manifest> read(List<String> names) throws IOException {
    accepted.keySet().retainAll(Set.copyOf(names));
    rejected.keySet().retainAll(Set.copyOf(names));
    List<Manifest> found = new ArrayList<>();
    for (String name : names) {
      Matcher id = BACKUP_OBJECT_NAME.matcher(name);
      if (id.matches() && name.equals(id.group(1) + SUFFIX)) {
        if (!accepted.containsKey(name) && !rejected.containsKey(name)) {
          decode(name, id.group(1), fetch(name));
        }
        Optional.ofNullable(accepted.get(name)).ifPresent(found::add);
      }
    }
    return found;
  }

  /// Downloads a manifest. A failed download is not cached, because the manifest may be valid.
  private byte[] fetch(String name) throws IOException {
    try (Scratch work = scratch.createChild()) {
      store.get(directory + name, work.file("manifest"));
      try (InputStream in = Files.newInputStream(work.file("manifest"))) {
        return in.readNBytes(ManifestFormat.BYTES_MAX + 1);
      }
    }
  }

  private void decode(String name, String id, byte[] json) {
    try {
      accepted.put(
          name, format.decode(directory + name, id, ID_FORMAT.parse(id, Instant::from), json));
    } catch (IOException | DateTimeParseException unusable) {
      rejected.put(name, new Rejected(id, unusable));
      LOG.atWarn()
          .addKeyValue("path", store.locationOf(directory + name))
          .addKeyValue("reason", unusable.getMessage())
          .log("ignoring a backup because its manifest cannot be used");
    }
  }

  /// The rejected manifests, newest first.
  List<Rejected> listRejected() {
    return List.copyOf(rejected.descendingMap().values());
  }

  void put(Manifest manifest) throws IOException {
    try (Scratch work = scratch.createChild()) {
      String key = directory + manifest.getId() + SUFFIX;
      store.put(key, Files.writeString(work.file("manifest"), format.encode(key, manifest)));
    }
  }
}
