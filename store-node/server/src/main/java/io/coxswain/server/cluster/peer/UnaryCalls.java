package io.coxswain.server.cluster.peer;

import io.coxswain.api.peer.ForwardReply;
import io.coxswain.api.peer.ForwardRequest;
import io.coxswain.api.peer.PeerGrpc;
import io.coxswain.api.peer.RecallReply;
import io.coxswain.api.peer.RecallRequest;
import io.coxswain.server.cluster.peer.codec.Checksums;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/// Makes unary gRPC calls to peers, on dedicated connections. Thread-safe. Futures complete on an
/// event loop, and fail with gRPC's `StatusRuntimeException` or `StatusException`.
final class UnaryCalls implements AutoCloseable {
  private final PeerIdentity self;
  private final Dialer dialer;
  private final PeerLoops loops;
  private final LongFunction<Optional<InetAddress>> pinned;
  private final Map<Long, UnaryChannels> channelsByMember = new ConcurrentHashMap<>();

  /// The channels to one member. Telemetry and MTU probes do not share a connection with lease
  /// renewals, because they send full-size packets, and a dropped packet blocks its whole
  /// connection.
  private record UnaryChannels(
      List<URI> addresses,
      ManagedChannel requests,
      ManagedChannel telemetry,
      ManagedChannel probes) {

    ManagedChannel channelFor(ForwardRequest request) {
      if (request.hasPadding()) {
        return probes;
      }
      return request.hasAssessment() ? telemetry : requests;
    }

    List<ManagedChannel> channels() {
      return List.of(requests, telemetry, probes);
    }
  }

  /// @param pinned returns the IP address to use for a member instead of DNS, if any; see
  ///     [Link#pinnedAddress()]
  UnaryCalls(
      PeerIdentity self,
      Dialer dialer,
      PeerLoops loops,
      LongFunction<Optional<InetAddress>> pinned) {
    this.pinned = pinned;
    this.self = self;
    this.dialer = dialer;
    this.loops = loops;
  }

  /// Creates channels to the first address of each of these members, and closes all other channels.
  void updateMembers(Map<Long, List<URI>> members) {
    channelsByMember
        .entrySet()
        .removeIf(entry -> {
          boolean gone = !entry.getValue().addresses().equals(members.get(entry.getKey()));
          if (gone) {
            entry.getValue().channels().forEach(ManagedChannel::shutdown);
          }
          return gone;
        });
    members.forEach((id, addresses) ->
        channelsByMember.computeIfAbsent(
            id,
            _ ->
                new UnaryChannels(
                    addresses, dial(id, addresses), dial(id, addresses), dial(id, addresses))));
  }

  private ManagedChannel dial(long id, List<URI> addresses) {
    return dialer.newChannel(addresses.getFirst(), () -> pinned.apply(id), loops.bulkLoop());
  }

  CompletableFuture<ForwardReply> forward(long to, ForwardRequest request, Duration timeout) {
    UnaryChannels peer = channelsByMember.get(to);
    if (peer == null) {
      return CompletableFuture.failedFuture(
          Status.UNAVAILABLE
              .withDescription("member %x is unknown to this member".formatted(to))
              .asException());
    }
    ManagedChannel channel = peer.channelFor(request);
    channel.resetConnectBackoff();
    ForwardRequest addressed =
        Checksums.withChecksum(request.toBuilder().setRoute(self.routeTo(to)));
    CompletableFuture<ForwardReply> reply =
        invoke(channel, timeout, (stub, response) -> stub.forward(addressed, response));
    return reply
        .whenComplete((_, failure) -> {
          if (failure != null && !channel.equals(peer.requests()) && isTimeout(failure)) {
            // Reconnect after a timeout, because the old connection would stay in TCP's
            // retransmission backoff even after the network recovers.
            channel.enterIdle();
          }
        })
        .thenApply(UnaryCalls::requireValidChecksum);
  }

  private static boolean isTimeout(Throwable failure) {
    return Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED;
  }

  private static ForwardReply requireValidChecksum(ForwardReply reply) {
    if (!Checksums.isIntact(reply)) {
      throw Checksums.DAMAGED.asRuntimeException();
    }
    return reply;
  }

  /// Makes the next call use a new connection. The old one may lead to a host that disappeared
  /// without closing it, or to an address from a stale DNS lookup.
  void redial(long to) {
    UnaryChannels peer = channelsByMember.get(to);
    if (peer != null) {
      peer.channels().forEach(ManagedChannel::enterIdle);
    }
  }

  CompletableFuture<RecallReply> queryMemberRecord(
      URI address, RecallRequest request, Duration timeout) {
    ManagedChannel channel = dialer.newChannel(address, Optional::empty, loops.bulkLoop());
    CompletableFuture<RecallReply> reply =
        invoke(channel, timeout, (stub, response) -> stub.recall(request, response));
    return reply.whenComplete((_, _) -> channel.shutdown());
  }

  private static <T> CompletableFuture<T> invoke(
      ManagedChannel channel,
      Duration timeout,
      BiConsumer<PeerGrpc.PeerStub, StreamObserver<T>> call) {
    UnaryResponse<T> response = new UnaryResponse<>();
    call.accept(
        PeerGrpc.newStub(channel).withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS),
        response);
    return response.future();
  }

  @Override
  public void close() {
    channelsByMember.values().forEach(peer -> peer.channels().forEach(ManagedChannel::shutdownNow));
    channelsByMember.clear();
  }
}
