package io.coxswain.server.frontend.admin;

import io.coxswain.api.admin.UpdateCoordinationRequest;
import io.coxswain.api.admin.UpdateCoordinationResponse;
import io.coxswain.api.site.CoordinationRecord;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Reads and updates the coordination record for [AdminService].
///
/// @param appliedRecord supplies the record as of this member's applied index
public record CoordinationAdmin(
    Proposals proposals,
    Reads reads,
    Supplier<FeatureLevel> level,
    Supplier<CoordinationRecord> appliedRecord) {
  private static final int CONTENT_BYTES_MAX = 256 << 10;

  CompletableFuture<CoordinationRecord> read() {
    return reads.awaitReadIndex().thenApply(_ -> appliedRecord.get());
  }

  /// @throws IllegalArgumentException if the content is too large
  CompletableFuture<UpdateCoordinationResponse> update(UpdateCoordinationRequest request) {
    if (request.getContent().size() > CONTENT_BYTES_MAX) {
      throw new IllegalArgumentException(
          "the coordination record has %d bytes, and the limit is %d"
              .formatted(request.getContent().size(), CONTENT_BYTES_MAX));
    }
    // If the feature level seems too low, catch up with a linearizable read first. The level may
    // just have been raised through another member.
    return isSupported() ? propose(request) : read().thenCompose(_ -> propose(request));
  }

  private boolean isSupported() {
    return !level.get().isBelow(RequestKind.COORDINATION.requiredLevel());
  }

  private CompletableFuture<UpdateCoordinationResponse> propose(UpdateCoordinationRequest request) {
    if (!isSupported()) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "sites need feature level 2, and the cluster is at level 1; upgrade all members,"
                  + " then raise the level (docs/upgrade.md)")
          .asRuntimeException();
    }
    CoordinationRecord next =
        CoordinationRecord.newBuilder()
            .setVersion(request.getExpectedVersion() + 1)
            .setContent(request.getContent())
            .build();
    return proposals
        .propose(RequestKind.COORDINATION, next)
        .thenApply(result -> requireStored((UpdateCoordinationResponse) result.response()));
  }

  private static UpdateCoordinationResponse requireStored(UpdateCoordinationResponse response) {
    if (response.getVersion() == 0) {
      throw Status.ABORTED
          .withDescription("the coordination record has another version; read it again and retry")
          .asRuntimeException();
    }
    return response;
  }
}
