package io.coxswain.server.sim.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.server.sim.Seeds;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.worlds.Injection.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The diagnosis of whole members on [BusyCores]. `-Dcoxswain.seeds=100` runs a hundred injections.
class BusyCoresIT {
  @Test
  void noInjectedFaultIsBlamedOnSomethingElse() {
    List<Outcome> outcomes =
        Seeds.asked(Injection.Fault.values().length)
            .mapToObj(seed -> new Injection(seed).run())
            .toList();
    List<Outcome> wrong = outcomes.stream().filter(one -> one.wrong().isPresent()).toList();
    List<Outcome> missed = outcomes.stream().filter(one -> !one.named()).toList();
    wrong.forEach(one -> System.out.println("wrong: " + one));
    missed.forEach(one -> System.out.println("not named: " + one));
    System.out.printf(
        "%d injections: %d named, %d with a wrong culprit%n",
        outcomes.size(), outcomes.size() - missed.size(), wrong.size());
    assertThat(wrong).isEmpty();
    assertThat(missed).hasSizeLessThanOrEqualTo(outcomes.size() / 20);
  }

  @ParameterizedTest(name = "behind a proxy: {0}")
  @ValueSource(booleans = {false, true})
  void aRollingRestartNamesOnlyTheCpu(boolean proxied) {
    BusyCluster busy = new BusyCluster(1, true, proxied);
    busy.cluster.hosts().forEach(busy.cores::stretchSyncs);
    busy.warmUp();
    for (SimulatedHost host : busy.cluster.hosts()) {
      host.kill();
      busy.seconds(10);
      busy.cores.start(host);
      busy.seconds(20);
    }
    busy.warmUp();
    assertThat(busy.reported.stream().map(Finding::getCause).distinct())
        .containsExactly("CpuStarved");
  }
}
