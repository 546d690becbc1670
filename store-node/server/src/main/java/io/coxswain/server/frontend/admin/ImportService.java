package io.coxswain.server.frontend.admin;

import io.coxswain.api.migration.ImportGrpc;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.ImportResponse;
import io.coxswain.server.statemachine.apply.ImportGate;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.function.BooleanSupplier;

/// Implements `coxswain.migration.v1.Import`, which proposes changes replicated from etcd.
public final class ImportService extends ImportGrpc.ImportImplBase {
  private final long clusterId;
  private final Proposals proposals;
  private final BooleanSupplier importing;

  public ImportService(long clusterId, Proposals proposals, BooleanSupplier importing) {
    this.importing = importing;
    this.clusterId = clusterId;
    this.proposals = proposals;
  }

  @Override
  public void apply(ImportRequest request, StreamObserver<ImportResponse> client) {
    boolean statusOnly = request.getChangesCount() == 0 && request.getEndedLeasesCount() == 0;
    if (!statusOnly && !importing.getAsBoolean()) {
      client.onError(
          Status.FAILED_PRECONDITION
              .withDescription("this cluster is not in import mode")
              .asRuntimeException());
      return;
    }
    UnaryResponses.sendIfValid(
        client,
        () ->
            proposals
                .propose(RequestKind.IMPORT, ImportGate.validateAndTruncate(request))
                .thenApply(applied ->
                    ((ImportResponse) applied.response())
                        .toBuilder().setClusterId(clusterId).build()));
  }
}
