package io.coxswain.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The jetcd application of `testing/bench/sick-member`, with the arguments `PREFIX ENDPOINT...`. It uses the default settings until its
/// standard input ends, and prints the records that `testing/bench/client_log.py` describes.
public final class Application {
  private static final int INTERVAL_MILLIS = 200;
  private static final int DEADLINE_SECONDS = 3;
  private static final int CATCH_UP_SECONDS = 30;
  private static final int LEASE_SECONDS = 10;
  private static final int KEYS = 32;
  private static final String LAST_KEY = "last";

  private Application() {}

  public static void main(String[] arguments) throws Exception {
    String prefix = arguments[0];
    String[] endpoints = Arrays.copyOfRange(arguments, 1, arguments.length);
    try (Client client = Client.builder().endpoints(endpoints).build()) {
      long revision = client.getKVClient().get(bytes(prefix)).get().getHeader().getRevision();
      CountDownLatch watching = new CountDownLatch(endpoints.length);
      for (int i = 0; i < endpoints.length; i++) {
        watch(client, prefix + "plain" + i, prefix, revision, watching);
      }
      long lease = client.getLeaseClient().grant(LEASE_SECONDS).get().getID();
      client.getLeaseClient().keepAlive(lease, Observers.observer(_ -> {}));

      Thread input = Thread.ofPlatform().daemon().start(IO::readln);
      List<CompletableFuture<Boolean>> requests = new ArrayList<>();
      for (int round = 0; input.isAlive(); round++) {
        requests.add(put(client, prefix + (round + 1) % KEYS));
        requests.add(get(client, prefix + round % KEYS));
        input.join(INTERVAL_MILLIS);
      }
      requests.forEach(CompletableFuture::join);
      while (!put(client, prefix + LAST_KEY).join()) {
        var _ = watching.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
      }
      // A watch that is still behind after this counts as having a gap.
      var _ = watching.await(CATCH_UP_SECONDS, TimeUnit.SECONDS);
      if (client.getLeaseClient().timeToLive(lease, LeaseOption.DEFAULT).get().getTTL() < 0) {
        IO.println("lost " + lease);
      }
    }
    System.exit(0);
  }

  private static void watch(
      Client client, String name, String prefix, long revision, CountDownLatch watching) {
    IO.println("watch %s %s %d".formatted(name, prefix, revision));
    client
        .getWatchClient()
        .watch(
            bytes(prefix),
            WatchOption.builder().isPrefix(true).withRevision(revision + 1).build(),
            response -> {
              for (var event : response.getEvents()) {
                String key = event.getKeyValue().getKey().toString(UTF_8);
                String state = state(key, event.getKeyValue());
                IO.println("event %s %d %s".formatted(name, System.nanoTime(), state));
                if (key.endsWith(LAST_KEY)) {
                  watching.countDown();
                }
              }
            });
  }

  private static CompletableFuture<Boolean> put(Client client, String key) {
    long start = System.nanoTime();
    ByteSequence value = bytes("%-2048d".formatted(start));
    return record(
        "put",
        start,
        key,
        client
            .getKVClient()
            .put(bytes(key), value, PutOption.builder().withPrevKV().build())
            .thenApply(put -> put.getHeader().getRevision() + " " + state(key, put.getPrevKv())));
  }

  private static CompletableFuture<Boolean> get(Client client, String key) {
    return record(
        "get",
        System.nanoTime(),
        key,
        client
            .getKVClient()
            .get(bytes(key))
            .thenApply(got ->
                got.getHeader().getRevision()
                    + " "
                    + (got.getCount() == 0 ? key + ",,0,0,0" : state(key, got.getKvs().get(0)))));
  }

  private static CompletableFuture<Boolean> record(
      String kind, long start, String key, CompletableFuture<String> call) {
    return call.orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS)
        .handle((result, error) -> {
          String outcome = error == null ? result : "failed " + error.toString().replace('\n', ' ');
          IO.println("%s %d %d %s %s".formatted(kind, start, System.nanoTime(), key, outcome));
          return error == null;
        });
  }

  private static String state(String key, KeyValue found) {
    return "%s,%s,%d,%d,%d"
        .formatted(
            key,
            found.getValue().toString(UTF_8).strip(),
            found.getCreateRevision(),
            found.getModRevision(),
            found.getVersion());
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }
}
