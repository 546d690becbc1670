package io.coxswain.server.frontend.api.response;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.LeaseLeasesResponse;
import io.coxswain.api.etcd.LeaseStatus;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.LeaseTimeToLiveResponse;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.backend.CallerLoop;
import io.coxswain.server.statemachine.lease.LeaseReads;
import io.coxswain.server.statemachine.lease.LeaseReads.TimeToLive;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Builds the responses to lease queries within the [ResponseBudget], because there may be very many
/// leases, or very many keys on one lease. The responses are not chunked. Call it on the client's
/// event loop.
public final class LeaseResponses {
  private static final long NO_SUCH_LEASE_TTL = -1;

  /// The memory per lease while the list is sorted and the response is built.
  private static final int BUILT_LEASE_BYTES = 128;

  /// The overhead per key in a response.
  private static final int BUILT_KEY_BYTES = 16;

  private final LeaseReads leases;
  private final Headers headers;
  private final ResponseBudget budget;
  private final CallerLoop loops;
  private final UnchunkedResponses responses;

  public LeaseResponses(
      LeaseReads leases, Headers headers, ResponseBudget budget, CallerLoop loops) {
    this.leases = leases;
    this.headers = headers;
    this.budget = budget;
    this.loops = loops;
    this.responses = new UnchunkedResponses(budget, loops);
  }

  /// The ids of all leases.
  public CompletableFuture<LeaseLeasesResponse> listLeases(ChunkedCall<?, ?> call) {
    return responses.buildWithinBudget(
        (long) BUILT_LEASE_BYTES * leases.count(),
        call,
        () -> {
          LeaseLeasesResponse.Builder response =
              LeaseLeasesResponse.newBuilder().setHeader(headers.atCurrentRevision());
          leases.list().forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
          return CompletableFuture.completedFuture(response.build());
        });
  }

  /// Returns a lease's remaining TTL and, if requested, its keys. Fails if the keys exceed the
  /// capacity of the budget.
  public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
      LeaseTimeToLiveRequest request, ChunkedCall<?, ?> call) {
    var loop = loops.current();
    long bytes =
        keysIfRequested(request).stream()
            .mapToLong(key -> (long) key.size() + BUILT_KEY_BYTES)
            .sum();
    if (bytes > budget.largeResponseQueue().bytesMax()) {
      return CompletableFuture.failedFuture(TooLarge.LEASE_KEYS.toException());
    }
    return responses.buildWithinBudget(
        bytes,
        call,
        () ->
            RequestFailed.catchRejection(() -> leases.timeToLive(request.getID()))
                .thenApplyAsync(found -> buildResponse(request, found), loop));
  }

  private LeaseTimeToLiveResponse buildResponse(
      LeaseTimeToLiveRequest request, Optional<TimeToLive> found) {
    LeaseTimeToLiveResponse.Builder response =
        LeaseTimeToLiveResponse.newBuilder()
            .setHeader(headers.atCurrentRevision())
            .setID(request.getID())
            .setTTL(found.map(TimeToLive::remainingSeconds).orElse(NO_SUCH_LEASE_TTL));
    found.ifPresent(lease ->
        response.setGrantedTTL(lease.grantedSeconds()).addAllKeys(keysIfRequested(request)));
    return response.build();
  }

  private List<ByteString> keysIfRequested(LeaseTimeToLiveRequest request) {
    return request.getKeys() ? leases.keys(request.getID()) : List.of();
  }
}
