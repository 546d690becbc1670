package io.coxswain.server.process;

import io.coxswain.client.Connection;
import io.grpc.Channel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Does what `etcdctl snapshot save` does.
public final class SavedSnapshot {
  private SavedSnapshot() {}

  public static Path of(Channel side, Path file) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      Connection.saveSnapshot(side, out);
    }
    return file;
  }
}
