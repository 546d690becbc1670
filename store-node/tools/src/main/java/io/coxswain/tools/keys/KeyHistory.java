package io.coxswain.tools.keys;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.mvcc.Event;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.cluster.backup.Replica;
import io.coxswain.tools.archive.LogScan;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/// Applies entries one at a time, and reports the changes that each made to a range of keys.
public record KeyHistory(KeyRange range, Consumer<Change> changes) implements LogScan.Applier {
  /// Members accept transactions that nest deeper than protobuf's default.
  private static final int DEPTH_MAX = 1000;

  /// @param user empty without authentication, and for a member's own requests
  /// @param request the kind of request that made the change
  public record Change(Event event, Instant time, ByteString user, String request) {}

  @Override
  public void apply(Replica state, List<ByteString> entries, Instant readAt) throws IOException {
    for (ByteString entry : entries) {
      long before = state.revision();
      state.apply(List.of(entry));
      if (state.revision() > before) {
        InternalRaftRequest request = parse(entry);
        state.visitChangesAfter(
            before,
            event -> {
              if (range.contains(event.getKv().getKey())) {
                changes.accept(
                    new Change(
                        event, readAt, request.getHeader().getUsernameBytes(), kind(request)));
              }
            });
      }
    }
  }

  private static InternalRaftRequest parse(ByteString entry) throws IOException {
    CodedInputStream input = entry.newCodedInput();
    input.setRecursionLimit(DEPTH_MAX);
    return InternalRaftRequest.parseFrom(input);
  }

  private static String kind(InternalRaftRequest request) {
    if (request.hasPut()) {
      return "put";
    } else if (request.hasTxn()) {
      return "txn";
    } else if (request.hasDeleteRange()) {
      return request.getDeleteRange().getRangeEnd().isEmpty() ? "delete" : "delete-range";
    } else if (request.hasLeaseRevoke()) {
      return request.getHeader().getCoxswainOwn() ? "lease-expiry" : "lease-revoke";
    } else if (request.hasCoxswainStandby()) {
      return "replay";
    }
    return request.hasCoxswainImport() ? "import" : "other";
  }
}
