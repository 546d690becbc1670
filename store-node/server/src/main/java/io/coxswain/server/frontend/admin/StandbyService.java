package io.coxswain.server.frontend.admin;

import io.coxswain.api.standby.DescribeStandbyRequest;
import io.coxswain.api.standby.RequestLimits;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyGrpc;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.apply.StandbyChanges;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Implements `coxswain.standby.v1.Standby`, which reads and changes the cluster's standby state.
public final class StandbyService extends StandbyGrpc.StandbyImplBase {
  private final Proposals proposals;
  private final Reads reads;
  private final AppliedStatus status;
  private final Supplier<FeatureLevel> level;
  private final RequestLimits limits;

  /// Reads the status that this member has applied.
  public interface AppliedStatus {
    StandbyStatus read() throws IOException;
  }

  public StandbyService(
      Proposals proposals,
      Reads reads,
      AppliedStatus status,
      Supplier<FeatureLevel> level,
      RequestLimits limits) {
    this.proposals = proposals;
    this.reads = reads;
    this.status = status;
    this.level = level;
    this.limits = limits;
  }

  @Override
  public void describe(DescribeStandbyRequest request, StreamObserver<StandbyStatus> client) {
    UnaryResponses.send(
        client, currentStatus().thenApply(read -> read.toBuilder().setLimits(limits).build()));
  }

  private CompletableFuture<StandbyStatus> currentStatus() {
    return reads.awaitReadIndex().thenApply(_ -> readStatus());
  }

  private StandbyStatus readStatus() {
    try {
      return status.read();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public void change(StandbyChange request, StreamObserver<StandbyStatus> client) {
    UnaryResponses.sendIfValid(
        client,
        () ->
            StandbyChanges.restrictToLevel(level.get(), StandbyChanges.prepareForProposal(request))
                .map(this::propose)
                .orElseGet(this::currentStatus));
  }

  private CompletableFuture<StandbyStatus> propose(StandbyChange change) {
    return proposals
        .propose(RequestKind.STANDBY, change)
        .thenApply(applied -> (StandbyStatus) applied.response());
  }
}
