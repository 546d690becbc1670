package io.coxswain.server.world;

import java.io.IOException;

/// Files of the machine that lie outside of the data directory, and are only read: certificates, keys, what the kernel tells.
@FunctionalInterface
public interface HostFiles {
  /// All of a file, as it is now.
  byte[] read(String path) throws IOException;
}
