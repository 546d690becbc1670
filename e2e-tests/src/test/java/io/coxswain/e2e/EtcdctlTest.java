package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.LeaderStatus;
import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.harness.SpeedTargets;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@EndToEnd("etcdctl's commands work.")
class EtcdctlTest {
  private static final Duration LEADER_SEEN_WITHIN = Duration.ofSeconds(2);
  private static final int MOVES = 5;
  private static final Pattern LEASE =
      Pattern.compile("lease ([0-9a-f]{16}) granted with TTL\\(\\d+s\\)");

  @Test
  void etcdctlAgainstARunningCluster() {
    try (KubernetesClient kubernetes = TestBed.connect();
        StoreUnderTest store =
            StoreUnderTest.create(
                kubernetes, TestBed.NAMESPACE, "spoken", "replicas: 3\nstorage: {size: 1Gi}")) {
      store.awaitSettled(3);
      keys(store);
      transactions(store);
      watches(store);
      leases(store);
      members(store);
      movedLeadersAreSoonInStatus(store);
    }
  }

  private static void keys(StoreUnderTest store) {
    assertThat(store.etcdctl("put", "a", "1").ok()).isEqualTo("OK\n");
    assertThat(store.etcdctl("put", "a", "2", "--prev-kv").ok()).isEqualTo("OK\na\n1\n");
    store.etcdctl("put", "b", "3").ok();
    assertThat(store.etcdctl("get", "a", "c").ok()).isEqualTo("a\n2\nb\n3\n");
    assertThat(
            store
                .etcdctl("get", "", "--from-key", "--keys-only", "--order=DESCEND")
                .ok()
                .lines()
                .filter(line -> !line.isBlank()))
        .containsExactly("b", "a");
    assertThat(store.etcdctl("del", "a", "--prev-kv").ok()).isEqualTo("1\na\n2\n");
    assertThat(store.etcdctl("del", "", "--from-key").ok()).isEqualTo("1\n");
    assertThat(store.etcdctl("get", "", "--from-key").ok()).isEmpty();
  }

  private static void transactions(StoreUnderTest store) {
    String createOnce = "create(\"t\") = \"0\"\n\nput t first\n\nget t\n\n";
    assertThat(Commands.run(store.etcdctlCommand("txn"), createOnce).ok())
        .startsWith("SUCCESS\n")
        .endsWith("OK\n");
    assertThat(Commands.run(store.etcdctlCommand("txn"), createOnce).ok())
        .startsWith("FAILURE\n")
        .endsWith("t\nfirst\n");
  }

  private static void watches(StoreUnderTest store) {
    String put = store.etcdctl("put", "w", "one", "-w", "fields").ok();
    String revision = found(Pattern.compile("\"Revision\" : (\\d+)"), put);
    store.etcdctl("put", "w", "two").ok();
    store.etcdctl("del", "w").ok();
    store.etcdctl("put", "w", "three").ok();
    assertThat(
            Commands.runUntil(
                store.etcdctlCommand("watch", "w", "--rev=" + revision),
                "three",
                StoreUnderTest.PATIENCE))
        .containsExactly(
            "PUT", "w", "one", "PUT", "w", "two", "DELETE", "w", "", "PUT", "w", "three");
  }

  private static void leases(StoreUnderTest store) {
    String lease = found(LEASE, store.etcdctl("lease", "grant", "120").ok());
    store.etcdctl("put", "leased", "x", "--lease=" + lease).ok();
    assertThat(store.etcdctl("lease", "list").ok()).contains(lease);
    assertThat(store.etcdctl("lease", "timetolive", lease, "--keys").ok())
        .contains("granted with TTL(120s)")
        .contains("attached keys([leased])");
    assertThat(store.etcdctl("lease", "keep-alive", "--once", lease).ok())
        .contains("keepalived with TTL(120)");
    assertThat(store.etcdctl("lease", "revoke", lease).ok()).contains("revoked");
    assertThat(store.etcdctl("get", "leased").ok()).isEmpty();

    String brief = found(LEASE, store.etcdctl("lease", "grant", "10").ok());
    store.etcdctl("put", "brief", "x", "--lease=" + brief).ok();
    Await.until(
        "the end of a lease of 10 s",
        StoreUnderTest.PATIENCE,
        () -> store.etcdctl("get", "brief").ok(),
        String::isEmpty);
  }

  private static void members(StoreUnderTest store) {
    assertThat(store.etcdctl("member", "list").ok().lines())
        .hasSize(3)
        .allMatch(line -> line.contains("started") && line.endsWith("false"));
    assertThat(store.etcdctl("endpoint", "health").ok().lines())
        .hasSize(3)
        .allMatch(line -> line.contains("is healthy"));
    List<String> statuses =
        store.etcdctl("endpoint", "status", "-w", "fields").ok().lines().toList();
    assertThat(statuses).filteredOn(line -> line.startsWith("\"Leader\"")).hasSize(3);
    assertThat(statuses.stream().filter(line -> line.startsWith("\"Leader\"")).distinct())
        .hasSize(1);
    assertThat(store.etcdctl("alarm", "list").ok()).isEmpty();
  }

  /// The promise is for a machine that has time: one move of several may fall into a moment when it has none.
  private static void movedLeadersAreSoonInStatus(StoreUnderTest store) {
    List<Duration> sorted =
        Stream.generate(() -> moveAndWaitForStatus(store)).limit(MOVES).sorted().toList();
    SpeedTargets.OF_THIS_RUN.atMost(
        "median time until the status names a new leader",
        sorted.get(MOVES / 2),
        LEADER_SEEN_WITHIN,
        LEADER_SEEN_WITHIN.multipliedBy(10));
  }

  /// How long status took to name the new leader.
  private static Duration moveAndWaitForStatus(StoreUnderTest store) {
    StoreClusterStatus before = store.awaitSettled(3);
    LeaderStatus old = Objects.requireNonNull(before.leader());
    MemberStatus heir =
        Objects.requireNonNull(before.members()).stream()
            .filter(member -> member.role() == MemberStatus.Role.VOTER)
            .findFirst()
            .orElseThrow();
    String heirId = Objects.requireNonNull(heir.memberId());
    assertThat(store.etcdctl("move-leader", heirId).ok())
        .isEqualTo("Leadership transferred from %s to %s\n".formatted(old.memberId(), heirId));
    long moved = System.nanoTime();
    store.await(
        "the leader that was moved to " + heir.name(),
        status -> status.leader() != null && status.leader().memberId().equals(heirId));
    return Duration.ofNanos(System.nanoTime() - moved);
  }

  private static String found(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher.group(1);
  }
}
