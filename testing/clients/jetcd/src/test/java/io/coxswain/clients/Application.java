package io.coxswain.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import java.io.File;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The jetcd application of `testing/bench/sick-member`, with the arguments `PREFIX ENDPOINT...`. It uses the default settings, as
/// `testing/bench/applications.py` describes, and prints the records of `testing/bench/client_log.py`. It also runs with jetcd 0.7.7.
public final class Application {
  private static final int INTERVAL_MILLIS = Integer.parseInt(System.getenv("INTERVAL_MILLIS"));
  private static final int DEADLINE_SECONDS = Integer.parseInt(System.getenv("DEADLINE_SECONDS"));
  private static final int CATCH_UP_SECONDS = Integer.parseInt(System.getenv("CATCH_UP_SECONDS"));
  private static final int LEASE_SECONDS = 10;
  private static final int KEYS = 32;
  private static final int WARM_UP_READS = 20;
  private static final String RARE_KEY = "rare";
  private static final String LAST_KEY = RARE_KEY + "-last";
  private static final CompletableFuture<Void> INPUT_ENDED = new CompletableFuture<>();

  private Application() {}

  public static void main(String[] arguments) throws Exception {
    String prefix = arguments[0];
    String[] endpoints = Arrays.copyOfRange(arguments, 1, arguments.length);
    Client client = connect(endpoints);
    long revision = client.getKVClient().get(bytes(prefix)).get().getHeader().getRevision();
    long lease = client.getLeaseClient().grant(LEASE_SECONDS).get().getID();
    turnToFirst(client, endpoints);
    client.getLeaseClient().keepAlive(lease, Observers.observer(_ -> {}));
    CountDownLatch watching = new CountDownLatch(2 * endpoints.length);
    for (int i = 0; i < endpoints.length; i++) {
      watch(client, prefix + "plain" + i, prefix, revision, revision + 1, watching);
    }
    for (int i = 0; i < endpoints.length; i++) {
      watch(client, prefix + "quiet" + i, prefix + RARE_KEY, revision, 0, watching);
    }

    Thread input = Thread.ofPlatform().daemon().start(() -> putRareKeys(client, prefix));
    List<CompletableFuture<Boolean>> requests = new ArrayList<>();
    for (int round = 0; input.isAlive(); round++) {
      requests.add(put(client, prefix + (round + 1) % KEYS));
      requests.add(get(client, prefix + round % KEYS));
      input.join(INTERVAL_MILLIS);
    }
    INPUT_ENDED.complete(null);
    requests.forEach(CompletableFuture::join);
    while (!put(client, prefix + LAST_KEY).join()) {
      var _ = watching.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }
    // A watch that is still behind after this counts as having a gap.
    var _ = watching.await(CATCH_UP_SECONDS, TimeUnit.SECONDS);
    var found = client.getLeaseClient().timeToLive(lease, LeaseOption.DEFAULT).get();
    if (found.getGrantedTTL() == 0) { // getTTL is spelled differently in 0.7.7.
      IO.println("lost " + lease);
    }
    System.exit(0);
  }

  private static Client connect(String[] endpoints) throws Exception {
    ClientBuilder builder = Client.builder().endpoints(endpoints);
    if (System.getenv("CA_FILE") instanceof String file) {
      builder.sslContext(context -> context.trustManager(new File(file))).authority("localhost");
    }
    if (System.getenv("PASSWORD") instanceof String password) {
      builder.user(bytes("root")).password(bytes(password));
    }
    return builder.build();
  }

  /// Advances the round robin, so that the only keep-alive stream starts at the same member in every run.
  private static void turnToFirst(Client client, String[] endpoints) throws Exception {
    long first = Long.parseUnsignedLong(System.getenv("FIRST_MEMBER_ID"));
    for (int i = 0; i < WARM_UP_READS; i++) {
      nextMember(client);
    }
    int visited = 0;
    while (visited < endpoints.length && nextMember(client) != first) {
      visited++;
    }
    for (int i = 1; i < endpoints.length; i++) {
      nextMember(client);
    }
  }

  private static long nextMember(Client client) throws Exception {
    GetOption local = GetOption.builder().withSerializable(true).build();
    return client.getKVClient().get(bytes(RARE_KEY), local).get().getHeader().getMemberId();
  }

  private static void putRareKeys(Client client, String prefix) {
    while (IO.readln() != null) {
      putUntilDone(client, prefix + RARE_KEY);
    }
  }

  private static void putUntilDone(Client client, String key) {
    put(client, key)
        .thenAcceptAsync(
            done -> {
              if (!done && !INPUT_ENDED.isDone()) {
                putUntilDone(client, key);
              }
            },
            CompletableFuture.delayedExecutor(INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
  }

  private static void watch(
      Client client, String name, String prefix, long after, long start, CountDownLatch watching) {
    IO.println("watch %s %s %d".formatted(name, prefix, after));
    client
        .getWatchClient()
        .watch(
            bytes(prefix),
            WatchOption.builder().isPrefix(true).withRevision(start).build(),
            response -> {
              if (response.getEvents().isEmpty()) {
                IO.println("flaw %s empty-response".formatted(name));
              }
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
    if (DEADLINE_SECONDS > 0) {
      call.orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }
    INPUT_ENDED.thenRun(() -> call.orTimeout(CATCH_UP_SECONDS, TimeUnit.SECONDS));
    return call.handle((result, error) -> {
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
