package io.coxswain.server.process;

import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.SnapshotResponse;
import io.grpc.Channel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;

/// Does what `etcdctl snapshot save` does.
public final class SavedSnapshot {
  private SavedSnapshot() {}

  public static Path of(Channel side, Path file) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      Iterator<SnapshotResponse> blobs =
          MaintenanceGrpc.newBlockingStub(side).snapshot(SnapshotRequest.getDefaultInstance());
      while (blobs.hasNext()) {
        blobs.next().getBlob().writeTo(out);
      }
    }
    return file;
  }
}
