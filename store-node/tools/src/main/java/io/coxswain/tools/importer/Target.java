package io.coxswain.tools.importer;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.RequestHeader;
import io.coxswain.api.migration.ImportGrpc;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.ImportResponse;
import io.coxswain.api.migration.ImportState;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The client of the new cluster's import service. Not thread-safe.
public final class Target {
  private final EtcdApiClient remote;
  private @Nullable ImportResponse position;

  public Target(EtcdApiClient remote) {
    this.remote = remote;
  }

  EtcdApiClient remote() {
    return remote;
  }

  /// Returns how far the new cluster has applied the import. Earlier requests that are still in
  /// flight cannot change this position afterwards.
  public ImportResponse importPosition() throws IOException {
    if (position == null) {
      ImportState found = send(ImportRequest.newBuilder()).getState();
      if (found.getPhase() == ImportState.Phase.NONE) {
        throw new IOException("the new cluster was not restored with --importing");
      }
      position = send(ImportRequest.newBuilder().setSequence(found.getSequence()));
    }
    return position;
  }

  boolean acceptsClientWrites() throws IOException {
    return importPosition().getState().getPhase() == ImportState.Phase.OPEN;
  }

  /// Sends changes to the new cluster. It may apply only a prefix of them, which [#importPosition()] then
  /// shows.
  public void apply(ImportRequest.Builder request) throws IOException {
    long sequence = importPosition().getState().getSequence();
    position = null;
    position = send(request.setSequence(sequence));
  }

  /// Applies requests without authorization checks.
  void apply(List<InternalRaftRequest.Builder> requests) throws IOException {
    ImportRequest.Builder all = ImportRequest.newBuilder();
    requests.forEach(one -> all.addChangesBuilder().setRequest(encodePreauthorized(one)));
    apply(all);
  }

  /// Encodes a request so that it bypasses authorization.
  public static ByteString encodePreauthorized(InternalRaftRequest.Builder request) {
    return request
        .setHeader(RequestHeader.newBuilder().setCoxswainOwn(true))
        .build()
        .toByteString();
  }

  private ImportResponse send(ImportRequest.Builder request) throws IOException {
    return remote.call(ImportGrpc.getApplyMethod(), request.build());
  }
}
