package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.MemberRemoveRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.harness.LinkRules;
import io.coxswain.harness.LinkRules.Rule;
import io.coxswain.harness.LinkRules.Way;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A removed member receives no more entries, so its clients must not wait for any.
@Timeout(600)
class RemovedMemberIT {
  private static final ByteString KEY = ByteString.copyFromUtf8("key");

  @TempDir Path directory;

  @Test
  void requestsInFlightFailWhenTheMemberIsRemoved() throws Exception {
    SequencedMap<String, Path> data = new LinkedHashMap<>();
    List.of("a", "b", "c").forEach(name -> data.put(name, directory.resolve(name)));
    LinkRules links = new LinkRules();
    // On a slow machine, the member would notice the cut link first, and redirect the requests.
    List<String> flags = List.of("--strict-reconfig-check=false", "--redirect-clients=false");
    try (ProcessCluster cluster = new ProcessCluster(data, directory, flags, links)) {
      cluster.start();
      cluster.settle();
      MemberProcess leader = cluster.awaitLeadingMember();
      MemberProcess leaving = cluster.memberThat(member -> member != leader);
      long id = leaving.status().getHeader().getMemberId();

      // The leader's messages still arrive, and with them the removal.
      links.set(new Way(leaving.name(), leader.name()), Rule.CUT);
      ManagedChannel channel = leaving.connect();
      try {
        KVGrpc.KVFutureStub kv = KVGrpc.newFutureStub(channel);
        List<Future<?>> inFlight =
            List.of(
                kv.put(PutRequest.newBuilder().setKey(KEY).build()),
                kv.range(RangeRequest.newBuilder().setKey(KEY).build()));
        // Its response shows that the member has received the earlier requests of this connection.
        kv.range(RangeRequest.newBuilder().setKey(KEY).setSerializable(true).build()).get();

        leader.cluster().memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());

        for (Future<?> request : inFlight) {
          assertThatThrownBy(request::get).hasMessageContaining(WireError.STOPPED.text());
        }
        assertThat(leaving.awaitExit()).isZero();
      } finally {
        channel.shutdownNow();
      }
    }
  }
}
