package io.coxswain.operator.storeclient;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.WatchLeaderRequest;
import io.coxswain.api.admin.WatchLeaderResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;

/// Receives one member's stream of leader changes.
final class LeaderStream implements StreamObserver<WatchLeaderResponse> {
  private final Consumer<LeaderAndTerm> onLeader;
  private final Runnable onLost;
  private volatile boolean stopped;

  private LeaderStream(Consumer<LeaderAndTerm> onLeader, Runnable onLost) {
    this.onLeader = onLeader;
    this.onLost = onLost;
  }

  /// @return an action that cancels the stream
  static Runnable open(Channel member, Consumer<LeaderAndTerm> onLeader, Runnable onLost) {
    LeaderStream stream = new LeaderStream(onLeader, onLost);
    ClientCall<WatchLeaderRequest, WatchLeaderResponse> call =
        member.newCall(AdminGrpc.getWatchLeaderMethod(), CallOptions.DEFAULT);
    ClientCalls.asyncServerStreamingCall(call, WatchLeaderRequest.getDefaultInstance(), stream);
    return () -> {
      stream.stopped = true;
      call.cancel("the leader watch was stopped", null);
    };
  }

  @Override
  public void onNext(WatchLeaderResponse notice) {
    if (!stopped) {
      onLeader.accept(new LeaderAndTerm(notice.getTerm(), new MemberId(notice.getLeaderId())));
    }
  }

  @Override
  public void onError(Throwable failure) {
    onCompleted();
  }

  @Override
  public void onCompleted() {
    if (!stopped) {
      onLost.run();
    }
  }
}
