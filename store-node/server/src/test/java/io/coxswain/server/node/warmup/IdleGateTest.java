package io.coxswain.server.node.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.limits.memory.MemoryPlan;
import io.coxswain.server.limits.memory.Share;
import io.coxswain.server.node.warmup.IdleGate.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The gate and [SystemLoad] on a made-up `/proc`, for a process that may use the second of two CPUs.
class IdleGateTest {
  private final Map<String, String> files =
      new HashMap<>(Map.of("/proc/self/status", "Cpus_allowed:\t00000000,00000002\n"));
  private final Ledger memory = new Ledger(MemoryPlan.forLimit(384));
  private long nowNanos;
  private long requests;
  private boolean sick;
  private long idleTicks;
  private long cpuNanos;
  private IdleGate gate = newGate();

  private IdleGate newGate() {
    return new IdleGate(
        new SystemLoad(
            path -> files.getOrDefault(path, "").getBytes(StandardCharsets.US_ASCII),
            () -> requests,
            () -> sick,
            () -> cpuNanos,
            memory),
        nowNanos);
  }

  private void pass(int millis, double idleShare, int requestsPerSecond) {
    nowNanos += millis * 1_000_000L;
    idleTicks += Math.round(millis * idleShare / 10);
    requests += (long) requestsPerSecond * millis / 1000;
    files.put(
        "/proc/stat",
        "cpu  1 1 1 1 1\ncpu0 1 1 1 %d 0 0\ncpu1 1 1 1 %d 0 0\n"
            .formatted(nowNanos / 10_000_000, idleTicks));
  }

  private Verdict after(int millis, double idleShare, int requestsPerSecond) {
    pass(millis, idleShare, requestsPerSecond);
    return gate.currentVerdict(nowNanos);
  }

  @Test
  void runsBesideALightLoadAndYieldsToAHeavierOne() {
    assertThat(after(100, 1, 20)).isEqualTo(Verdict.RUN);
    assertThat(after(100, 1, 200)).isEqualTo(Verdict.PAUSE);
    assertThat(after(1000, 1, 200)).isEqualTo(Verdict.STOP);
    assertThat(after(100, 1, 0)).isEqualTo(Verdict.RUN);
  }

  @Test
  void yieldsWhenItsOwnCpusAreBusy() {
    assertThat(after(100, 0, 0)).isEqualTo(Verdict.PAUSE);
    assertThat(after(8000, 0, 0)).isEqualTo(Verdict.STOP);
  }

  @Test
  void startsOnlyOnAMostlyIdleMachine() {
    pass(1000, 0.3, 0);
    assertThat(gate.mayStart(nowNanos)).isFalse();
    pass(1000, 0.9, 0);
    assertThat(gate.mayStart(nowNanos)).isTrue();
  }

  @Test
  void pausesBeforeTheDiagnosisWouldReportPressure() {
    files.put("/proc/pressure/cpu", "some avg10=45.00 avg60=0.00");
    assertThat(after(100, 1, 0)).isEqualTo(Verdict.PAUSE);
    assertThat(after(9000, 1, 0)).isEqualTo(Verdict.PAUSE);
    assertThat(after(12_000, 1, 0)).isEqualTo(Verdict.STOP);
  }

  @Test
  void aSickMemberIsNotIdle() {
    sick = true;
    assertThat(after(100, 1, 0)).isEqualTo(Verdict.PAUSE);
    assertThat(after(1000, 1, 0)).isEqualTo(Verdict.STOP);
    sick = false;
    assertThat(after(100, 1, 0)).isEqualTo(Verdict.RUN);
  }

  @Test
  void stopsWhenTheMemberNeedsItsHeap() {
    memory.setUsed(Share.KEY_INDEX, 10 << 20);
    assertThat(after(100, 1, 0)).isEqualTo(Verdict.STOP);
  }

  @Test
  void usesHalfOfACpuLimitAndBacksOffWhenThrottled() {
    files.put("/sys/fs/cgroup/cpu.max", "100000 100000");
    gate = newGate();
    assertThat(after(5000, 1, 0)).isEqualTo(Verdict.RUN);
    for (int i = 0; i < 100; i++) {
      cpuNanos += after(10, 1, 0) == Verdict.RUN ? 20_000_000 : 0;
    }
    assertThat(cpuNanos).isBetween(450_000_000L, 550_000_000L);

    files.put("/sys/fs/cgroup/cpu.stat", "nr_throttled 1");
    assertThat(after(1000, 1, 0)).isEqualTo(Verdict.PAUSE);
    assertThat(after(3000, 1, 0)).isEqualTo(Verdict.RUN);
  }
}
