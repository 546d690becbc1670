package io.coxswain.server.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.ClientHost;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.api.telemetry.HealthReport;
import io.coxswain.diagnosis.health.Connectivity;
import io.coxswain.server.base.world.FakeClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientEvictionTest {
  private static final String HOST = "10.0.0.7";

  private final Map<String, Integer> connections = new HashMap<>();
  private Set<String> evicted = Set.of();
  private final ClientConnections clients =
      new ClientConnections() {
        @Override
        public CompletableFuture<?> probeLoops() {
          throw new AssertionError("an eviction probes nothing");
        }

        @Override
        public Map<String, Integer> countByHost() {
          return connections;
        }

        @Override
        public void evict(Set<String> hosts, boolean reset) {
          evicted = hosts;
        }
      };
  private final ClientEviction eviction = new ClientEviction(() -> clients);

  @ParameterizedTest
  @CsvSource({
    "all endpoints,                      2, 2, 2, true",
    "a single endpoint,                  1, 0, 0, false",
    "all endpoints and a single one,     3, 2, 2, false",
    "single endpoints at two members,    1, 1, 0, false",
    "a single endpoint at another member, 2, 3, 2, true",
  })
  void evictsOnlyHostsWhoseClientsAreOnEveryHealthyMember(
      String clientsOfHost, int here, int second, int third, boolean expected) {
    connections.put(HOST, here);
    update(Sickness.STARVED, report(second), report(third));
    assertThat(evicted.contains(HOST)).as(clientsOfHost).isEqualTo(expected);
  }

  @Test
  void anEvictionLastsWhileAHealthyMemberServesTheHost() {
    HealthReport sick = report(1).toBuilder().setSickness(Sickness.DISK_STALLED).build();
    connections.put(HOST, 1);
    update(Sickness.STARVED, report(1), report(1));
    connections.clear();

    update(Sickness.STARVED);
    assertThat(evicted).as("while no report is read").containsExactly(HOST);
    update(Sickness.STARVED, report(1), sick);
    assertThat(evicted).containsExactly(HOST);
    update(Sickness.STARVED, sick, sick);
    assertThat(evicted).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "every thread waits,            95,  0, false, true",
    "only the busy threads wait,     0,  0, false, true",
    "a quorum is starved,           95, 70, false, false",
    "only the health lane is stuck,  0,  0, true,  false",
  })
  void theWatchdogEvictsWithoutAHealthCheck(
      String situation, int pausedPercent, int ofThird, boolean loopsRun, boolean expected) {
    connections.put(HOST, 1);
    Connectivity cluster =
        cluster(
            report(1).toBuilder().setPausedPercent(0).build(),
            report(1).toBuilder().setPausedPercent(ofThird).build());
    FakeClock clock = new FakeClock();
    StarvationMeter meter =
        new StarvationMeter(
            (from, to) -> (to - from) * pausedPercent / 100,
            () -> loopsRun ? CompletableFuture.completedFuture(null) : new CompletableFuture<>(),
            clock);
    Runnable watchdog =
        new StarvationWatchdog(meter, eviction, () -> cluster, () -> Duration.ofSeconds(6), clock);

    for (int second = 0; second < 10; second++) {
      clock.advanceSeconds(1);
      watchdog.run();
    }

    assertThat(evicted.contains(HOST)).as(situation).isEqualTo(expected);
  }

  @Test
  void membersThatStarveTogetherEvictNobody() {
    HealthReport pausing = report(1).toBuilder().setPausedPercent(70).build();
    connections.put(HOST, 1);
    update(Sickness.STARVED, pausing, pausing);
    assertThat(evicted).isEmpty();
  }

  @Test
  void anEvictionEndsWithTheStarvation() {
    connections.put(HOST, 1);
    update(Sickness.STARVED, report(1), report(1));
    update(Sickness.NONE, report(1), report(1));
    assertThat(evicted).isEmpty();
  }

  @Test
  void aMemberThatReadsNoReportsUsesTheLastOnes() {
    connections.put(HOST, 1);
    update(Sickness.NONE, report(1), report(1));
    update(Sickness.STARVED);
    assertThat(evicted).containsExactly(HOST);
  }

  @Test
  void reportsTheBusiestHosts() {
    assertThat(eviction.hostsToReport()).isEmpty();
    for (int host = 1; host <= 100; host++) {
      connections.put("10.0.0." + host, host);
    }
    assertThat(eviction.hostsToReport())
        .hasSize(ClientEviction.HOSTS_MAX)
        .first()
        .extracting(ClientHost::getIpAddress)
        .isEqualTo("10.0.0.100");
  }

  private void update(Sickness sickness, HealthReport... others) {
    eviction.recordReports(cluster(others));
    eviction.update(sickness == Sickness.STARVED, false);
  }

  private static Connectivity cluster(HealthReport... others) {
    Map<Long, HealthReport> reports = new HashMap<>();
    reports.put(1L, HealthReport.newBuilder().setPausedPercent(95).build());
    for (int i = 0; i < others.length; i++) {
      reports.put(2L + i, others[i]);
    }
    return new Connectivity(1, List.of(1L, 2L, 3L), reports, Set.of());
  }

  private static HealthReport report(int connections) {
    return HealthReport.newBuilder()
        .addClientHosts(ClientHost.newBuilder().setIpAddress(HOST).setConnections(connections))
        .build();
  }
}
