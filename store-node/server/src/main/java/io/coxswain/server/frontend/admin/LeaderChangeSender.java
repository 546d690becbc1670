package io.coxswain.server.frontend.admin;

import io.coxswain.api.admin.WatchLeaderResponse;
import io.coxswain.server.statemachine.contract.LeaderFeed;
import io.grpc.stub.ServerCallStreamObserver;
import org.jspecify.annotations.Nullable;

/// Sends leader changes to one `WatchLeader` client. Notices arrive on several threads. They are
/// sent one at a time, and never for an older term after a newer one. A client that is not reading
/// gets only the latest notice.
final class LeaderChangeSender {
  private final ServerCallStreamObserver<WatchLeaderResponse> call;
  private final long memberId;
  private long newestTerm = -1;
  private LeaderFeed.@Nullable PublishedLeader unsent;

  LeaderChangeSender(ServerCallStreamObserver<WatchLeaderResponse> call, long memberId) {
    this.call = call;
    this.memberId = memberId;
    call.setOnReadyThreshold(1);
    call.setOnReadyHandler(this::sendIfReady);
  }

  synchronized void publish(LeaderFeed.PublishedLeader leader) {
    if (leader.term() < newestTerm || call.isCancelled()) {
      return;
    }
    newestTerm = leader.term();
    unsent = leader;
    sendIfReady();
  }

  private synchronized void sendIfReady() {
    LeaderFeed.PublishedLeader leader = unsent;
    if (leader == null || !call.isReady()) {
      return;
    }
    unsent = null;
    call.onNext(
        WatchLeaderResponse.newBuilder()
            .setLeaderId(leader.leaderId())
            .setTerm(leader.term())
            .setMemberId(memberId)
            .build());
  }
}
