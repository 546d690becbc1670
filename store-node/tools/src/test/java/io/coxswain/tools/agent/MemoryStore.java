package io.coxswain.tools.agent;

import com.google.protobuf.ByteString;
import io.coxswain.tools.storage.ObjectStore;
import io.coxswain.tools.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// An object store in memory that records what is fetched.
final class MemoryStore implements ObjectStore {
  final TreeMap<String, ByteString> objects = new TreeMap<>();
  final List<String> fetched = new ArrayList<>();

  /// While set, a fetched file is gone before it is read, like on a failing local disk.
  boolean losesDownloads;

  /// Fetching a key that contains this text fails.
  String unreachable = "nothing";

  /// A copy of the objects whose keys begin with `prefix`.
  SortedMap<String, ByteString> below(String prefix) {
    return new TreeMap<>(objects.subMap(prefix, prefix + Character.MAX_VALUE));
  }

  @Override
  public void put(String key, Path content) throws IOException {
    objects.put(key, ByteString.copyFrom(Files.readAllBytes(content)));
  }

  @Override
  public void get(String key, Path target) throws IOException {
    fetched.add(key);
    ByteString content = objects.get(key);
    if (content == null || key.contains(unreachable)) {
      throw new StorageFailure(key + " cannot be fetched", null);
    }
    if (!losesDownloads) {
      Files.write(target, content.toByteArray());
    }
  }

  @Override
  public List<String> listPage(String directory, String after) {
    return below(directory).keySet().stream()
        .map(key -> key.substring(directory.length()).replaceFirst("/.*", "/"))
        .distinct()
        .filter(name -> name.compareTo(after) > 0)
        .toList();
  }

  @Override
  public void delete(String key) {
    objects.remove(key);
  }

  @Override
  public String locationOf(String key) {
    return key;
  }
}
