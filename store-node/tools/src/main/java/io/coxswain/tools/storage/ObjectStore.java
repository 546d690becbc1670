package io.coxswain.tools.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Stores objects under slash-separated keys. Thread-safe. A call must not block forever: it
/// returns or throws a [StorageFailure].
public interface ObjectStore {
  /// Stores an object durably, and replaces any object with the same key.
  void put(String key, Path content) throws IOException;

  /// Copies an object to a file, which it replaces.
  void get(String key, Path target) throws IOException;

  /// Lists the next page of object and subdirectory names that sort after `after`. An empty page
  /// ends the listing.
  ///
  /// @param directory empty for the root, or a path that ends with a slash
  List<String> listPage(String directory, String after) throws IOException;

  /// Deletes an object. A missing object is not an error.
  void delete(String key) throws IOException;

  /// Returns the URL or path of a key, for messages.
  String locationOf(String key);

  /// Receives each name of a listing, and returns false to stop.
  interface Visitor {
    boolean visit(String name) throws IOException;
  }

  /// Visits the names of all pages. Names of directories end with a slash.
  default void visit(String directory, String after, Visitor visitor) throws IOException {
    for (List<String> names = listPage(directory, after);
        !names.isEmpty();
        names = listPage(directory, names.getLast())) {
      for (String name : names) {
        if (!visitor.visit(name)) {
          return;
        }
      }
    }
  }

  /// Lists all names in a directory, which must be small enough to hold them in memory.
  default List<String> list(String directory) throws IOException {
    List<String> names = new ArrayList<>();
    visit(directory, "", names::add);
    return names;
  }
}
