package io.coxswain.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.client.ClientCredentials;
import io.coxswain.harness.FreePorts;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MembersTest {
  /// The errors with which the server fails the next requests.
  private final Queue<Status> errors = new ConcurrentLinkedQueue<>();

  private final int port = FreePorts.one();
  private final Members members = new Members(ClientCredentials.fromDirectory(null), null);
  private final Server server;

  MembersTest() throws IOException {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
            .addService(
                new AdminGrpc.AdminImplBase() {
                  @Override
                  public void describe(
                      DescribeRequest request, StreamObserver<DescribeResponse> response) {
                    Status error = errors.poll();
                    if (error != null) {
                      response.onError(error.asRuntimeException());
                      return;
                    }
                    response.onNext(DescribeResponse.getDefaultInstance());
                    response.onCompleted();
                  }
                })
            .build()
            .start();
  }

  @AfterEach
  void stop() {
    members.close();
    server.shutdownNow();
  }

  @Test
  void onlyTheFirstRequestIsRepeatedAfterATimeout() {
    errors.add(Status.DEADLINE_EXCEEDED);
    assertThat(describe().response()).isPresent();

    errors.add(Status.DEADLINE_EXCEEDED);
    assertThat(describe().failure()).isEqualTo("the request timed out");
  }

  @Test
  void aRejectedRequestIsNotRepeated() {
    errors.add(Status.PERMISSION_DENIED);
    assertThat(describe().response()).isEmpty();
  }

  private Reply<DescribeResponse> describe() {
    return members
        .describe(List.of(Members.Address.of("a", URI.create(FreePorts.url(port)))))
        .getFirst();
  }
}
