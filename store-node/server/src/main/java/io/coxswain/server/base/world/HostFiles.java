package io.coxswain.server.base.world;

import java.io.IOException;

/// Read-only access to files outside the data directory, such as certificates, keys and `/proc`.
@FunctionalInterface
public interface HostFiles {
  /// Reads the whole file, without caching.
  byte[] read(String path) throws IOException;
}
