package io.coxswain.tools.command;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.client.Connection;
import io.grpc.Channel;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Checks that a cluster serves clients. `helm test` runs it, because the image has no etcdctl.
@Command(
    name = "smoke-test",
    description = "Write a new key under coxswain-smoke-test/, read it back and delete it.")
final class SmokeTestCommand implements Callable<Integer> {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  @Mixin EndpointOptions cluster = new EndpointOptions();

  @Override
  public Integer call() throws IOException {
    // No other client uses this random key, so each request is safe to repeat.
    String name = "coxswain-smoke-test/" + UUID.randomUUID();
    ByteString key = ByteString.copyFromUtf8(name);
    PutRequest put = PutRequest.newBuilder().setKey(key).setValue(key).build();
    RangeRequest get = RangeRequest.newBuilder().setKey(key).build();
    DeleteRangeRequest delete = DeleteRangeRequest.newBuilder().setKey(key).build();
    try (Connection connection = new Connection("the cluster", cluster.endpoints())) {
      connection.callWithRetries(member -> kv(member).put(put));
      RangeResponse read = connection.callWithRetries(member -> kv(member).range(get));
      connection.callWithRetries(member -> kv(member).deleteRange(delete));
      if (read.getKvsCount() != 1 || !read.getKvs(0).getValue().equals(put.getValue())) {
        return Commands.fail(
            "the cluster did not return the value written to %s. Check that all endpoints belong to one cluster."
                .formatted(name));
      }
    }
    System.out.println("wrote, read and deleted the key " + name);
    return 0;
  }

  private static KVGrpc.KVBlockingStub kv(Channel member) {
    return KVGrpc.newBlockingStub(member).withDeadlineAfter(CALL_TIMEOUT);
  }
}
