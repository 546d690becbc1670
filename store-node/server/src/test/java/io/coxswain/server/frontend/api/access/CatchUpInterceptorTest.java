package io.coxswain.server.frontend.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.PutResponse;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.server.frontend.api.ApiUnderTest;
import io.coxswain.server.frontend.api.Caught;
import io.coxswain.server.statemachine.validation.ApiLimits;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CatchUpInterceptorTest {
  private static final PutRequest PUT =
      PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

  private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
  private final ApiUnderTest server = new ApiUnderTest(ApiLimits.DEFAULT, caughtUp);

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void callsWaitUntilTheMemberHasCaughtUp() {
    Caught<PutRequest, PutResponse> put = Caught.all();
    KVGrpc.newStub(server.channel).put(PUT, put);
    Caught<WatchRequest, WatchResponse> watch = Caught.all();
    StreamObserver<WatchRequest> requests = WatchGrpc.newStub(server.channel).watch(watch);
    requests.onNext(
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")))
            .build());
    server.runLoop();
    assertThat(put.messages).isEmpty();
    assertThat(watch.messages).isEmpty();

    caughtUp.complete(null);
    server.runLoop();

    assertThat(put.only().hasHeader()).isTrue();
    assertThat(watch.messages).singleElement().matches(WatchResponse::getCreated);
  }
}
