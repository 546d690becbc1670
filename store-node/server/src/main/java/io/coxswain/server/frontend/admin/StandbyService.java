package io.coxswain.server.frontend.admin;

import com.google.protobuf.UnknownFieldSet;
import io.coxswain.api.standby.DescribeStandbyRequest;
import io.coxswain.api.standby.HashVotersRequest;
import io.coxswain.api.standby.PublishResponse;
import io.coxswain.api.standby.RequestLimits;
import io.coxswain.api.standby.SiteReport;
import io.coxswain.api.standby.StandbyChange;
import io.coxswain.api.standby.StandbyGrpc;
import io.coxswain.api.standby.StandbyStatus;
import io.coxswain.api.standby.VoterHashes;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.statemachine.apply.StandbyChanges;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.contract.RequestKind;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// Implements `coxswain.standby.v1.Standby`, which reads and changes the cluster's standby state.
public final class StandbyService extends StandbyGrpc.StandbyImplBase {
  /// How long a replicator's last report stays in the status. A replicator publishes a report every
  /// ten seconds, but pauses while it compares hashes.
  private static final Duration REPORT_LIFETIME = Duration.ofMinutes(5);

  private final Proposals proposals;
  private final Reads reads;
  private final AppliedStatus status;
  private final LongFunction<CompletableFuture<VoterHashes>> voterHashes;
  private final Supplier<FeatureLevel> level;
  private final RequestLimits limits;
  private final Clock clock;
  private volatile Optional<Published> published = Optional.empty();

  private record Published(SiteReport report, long atNanos) {}

  /// Reads the status that this member has applied.
  public interface AppliedStatus {
    StandbyStatus read() throws IOException;
  }

  public StandbyService(
      Proposals proposals,
      Reads reads,
      AppliedStatus status,
      LongFunction<CompletableFuture<VoterHashes>> voterHashes,
      Supplier<FeatureLevel> level,
      RequestLimits limits,
      Clock clock) {
    this.proposals = proposals;
    this.reads = reads;
    this.status = status;
    this.voterHashes = voterHashes;
    this.level = level;
    this.limits = limits;
    this.clock = clock;
  }

  @Override
  public void describe(DescribeStandbyRequest request, StreamObserver<StandbyStatus> client) {
    UnaryResponses.send(client, currentStatus().thenApply(this::withLimitsAndSiteReport));
  }

  private StandbyStatus withLimitsAndSiteReport(StandbyStatus replicated) {
    StandbyStatus.Builder response = replicated.toBuilder().setLimits(limits);
    published
        .filter(last -> clock.nanoTime() - last.atNanos() < REPORT_LIFETIME.toNanos())
        .map(Published::report)
        .ifPresent(response::setSite);
    return response.build();
  }

  @Override
  public void publish(SiteReport request, StreamObserver<PublishResponse> client) {
    // Drop unknown fields, so that the retained report has a bounded size.
    SiteReport report =
        request.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance()).build();
    published = Optional.of(new Published(report, clock.nanoTime()));
    UnaryResponses.send(
        client, CompletableFuture.completedFuture(PublishResponse.getDefaultInstance()));
  }

  @Override
  public void hashVoters(HashVotersRequest request, StreamObserver<VoterHashes> client) {
    UnaryResponses.send(
        client, reads.awaitReadIndex().thenCompose(_ -> voterHashes.apply(request.getRevision())));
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
