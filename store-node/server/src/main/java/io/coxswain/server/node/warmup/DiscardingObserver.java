package io.coxswain.server.node.warmup;

import io.grpc.stub.StreamObserver;

/// Ignores the responses of a stream.

public final class DiscardingObserver<T> implements StreamObserver<T> {
  @Override
  public void onNext(T response) {}

  @Override
  public void onError(Throwable failure) {}

  @Override
  public void onCompleted() {}
}
