package io.coxswain.bench;

import com.google.protobuf.ByteString;
import io.coxswain.api.election.CampaignRequest;
import io.coxswain.api.election.ElectionGrpc;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/// The neighbour of `testing/bench/neighbours`. It keeps a fixed number of requests in flight at all members, and repeats a rejected one
/// without backing off.
public final class NoisyTenant {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final ByteString SMALL = ByteString.copyFrom(new byte[1024]);
  private static final ByteString LARGE = ByteString.copyFrom(new byte[32 << 10]);

  private final TenantClient client;
  private final ExecutorService threads;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong rejected = new AtomicLong();

  private NoisyTenant(TenantClient client, ExecutorService threads) {
    this.threads = threads;
    this.client = client;
  }

  /// Takes the endpoints as its argument. A line of input names a flood, and a line of output says that it is at full strength. The next line of
  /// input stops it, and the output is how many requests were sent and how many rejected.
  public static void main(String[] arguments) throws InterruptedException {
    for (String flood = IO.readln(); flood != null; flood = IO.readln()) {
      String outcome;
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
          TenantClient client = new TenantClient("noisy", arguments[0], TIMEOUT)) {
        NoisyTenant tenant = new NoisyTenant(client, threads);
        tenant.start(flood);
        IO.println("started");
        var _ = IO.readln();
        outcome = tenant.sent + " " + tenant.rejected;
        threads.shutdown();
      } catch (StatusRuntimeException failed) {
        outcome = "the flood could not start: " + failed.getMessage();
      }
      IO.println(outcome);
    }
  }

  private void start(String flood) throws InterruptedException {
    switch (flood) {
      case "puts" -> repeat(1500, turn -> client.put(turn, "put/" + turn, SMALL));
      case "ranges" -> ranges();
      case "watchers" -> watchers();
      case "campaigns" -> campaigns();
      case "logins" -> repeat(3600, turn -> client.logIn(turn, "wrong"));
      case "leases" -> repeat(1500, turn -> client.grant(turn, 5));
      default -> throw new IllegalArgumentException("there is no flood named " + flood);
    }
  }

  /// Each response has 4 MiB.
  private void ranges() throws InterruptedException {
    for (int key = 0; key < 128; key++) {
      client.put(key, "range/" + key, LARGE);
    }
    repeat(48, turn -> client.read(turn, "range/"));
  }

  /// 30,000 watchers on 30 keys that change all the time.
  private void watchers() throws InterruptedException {
    for (int turn = 0; turn < 30; turn++) {
      StreamObserver<WatchRequest> stream =
          WatchGrpc.newStub(client.member(turn))
              .watch(
                  TenantClient.observer(
                      response -> rejected.addAndGet(response.getCanceled() ? 1 : 0),
                      _ -> rejected.incrementAndGet()));
      for (int watcher = 0; watcher < 1000; watcher++) {
        sent.incrementAndGet();
        stream.onNext(client.watchRequest("watched/" + watcher % 30));
      }
    }
    repeat(30, turn -> client.put(turn, "watched/" + turn, ByteString.EMPTY));
  }

  /// The first campaign wins, and all others wait for it.
  private void campaigns() throws InterruptedException {
    long leader = client.grant(0, 3600);
    long follower = client.grant(0, 3600);
    CampaignRequest.Builder campaign =
        CampaignRequest.newBuilder().setName(client.key("election/" + leader)).setValue(LARGE);
    campaign(0, campaign.setLease(leader).build());
    CampaignRequest waiting = campaign.setLease(follower).build();
    repeat(6000, turn -> campaign(turn, waiting));
  }

  private void campaign(int turn, CampaignRequest request) {
    var _ =
        ElectionGrpc.newBlockingStub(client.member(turn))
            .withDeadlineAfter(TIMEOUT)
            .campaign(request);
  }

  private void repeat(int inFlight, IntConsumer request) throws InterruptedException {
    CountDownLatch started = new CountDownLatch(inFlight);
    for (int next = 0; next < inFlight; next++) {
      int turn = next;
      threads.execute(() -> {
        started.countDown();
        while (!threads.isShutdown()) {
          sent.incrementAndGet();
          try {
            request.accept(turn);
          } catch (StatusRuntimeException _) {
            rejected.incrementAndGet();
          }
        }
      });
    }
    started.await();
  }
}
