package io.coxswain.server.storage.bbolt;

import java.io.IOException;

/// Thrown if a file is corrupt or is not an etcd database. The message has the reason and offset.
public final class MalformedFile extends IOException {
  private static final long serialVersionUID = 1L;

  /// @param offset in bytes from the start of the file
  /// @param reason a clause that fits after "because"
  public MalformedFile(long offset, String reason) {
    super("%s (offset %d)".formatted(reason, offset));
  }
}
