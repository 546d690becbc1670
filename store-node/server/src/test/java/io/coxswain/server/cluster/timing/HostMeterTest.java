package io.coxswain.server.cluster.timing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.HostTelemetry;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostMeterTest {
  private static final long LATER = 5_000_000_000L;
  private final Map<String, String> files = new HashMap<>();

  private HostMeter meter() {
    return new HostMeter(
        path -> Optional.ofNullable(files.get(path)).orElseThrow(IOException::new).getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0::/ | /sys/fs/cgroup/",
        "0::/system.slice/a.service | /sys/fs/cgroup/system.slice/a.service",
        "3:cpu,cpuacct:/a | /sys/fs/cgroup/cpu/a",
        "3:cpu,cpuacct:/kubepods/a | /sys/fs/cgroup/cpu"
      })
  void findsItsGroupOfEitherVersion(String line, String group) {
    files.put("/proc/self/cgroup", "4:cpuset:/b\n" + line + "\n");
    files.putAll(
        line.startsWith("0")
            ? Map.of(group + "/cpu.max", "20000 100000\n")
            : Map.of(
                group + "/cpu.cfs_quota_us", "20000\n", group + "/cpu.cfs_period_us", "100000\n"));
    files.put(group + "/cpu.stat", "usage_usec 9\nnr_periods 100\nnr_throttled 100\n");
    files.put(
        group + "/io.pressure",
        "some avg10=12.50 avg60=1.00 avg300=0.00 total=5\nfull avg10=3.00\n");
    files.put("/proc/stat", "cpu  10 0 10 10 0 0 0 0 0 0\ncpu0 1");
    files.put("/proc/pressure/cpu", "some avg10=75.00 avg60=1.00 avg300=0.00 total=5\n");
    HostMeter meter = meter();
    assertThat(meter.telemetry(0).getThrottledShare()).isZero();
    files.put(group + "/cpu.stat", "usage_usec 9\nnr_periods 150\nnr_throttled 140\n");
    files.put("/proc/stat", "cpu  40 0 10 50 0 0 0 30 30 0\ncpu0 1");
    assertThat(meter.telemetry(LATER))
        .isEqualTo(
            HostTelemetry.newBuilder()
                .setThrottledShare(0.8)
                .setLimitCores(0.2)
                .setStealShare(0.3)
                .setIoPressure(0.125)
                .setHostCpuPressure(0.75)
                .build());
  }

  @Test
  void whatIsMissingOrOddIsZero() {
    files.put("/sys/fs/cgroup/cpu.stat", "nr_periods many\nnr_throttled");
    HostMeter meter = meter();
    assertThat(meter.telemetry(0))
        .isEqualTo(meter.telemetry(LATER))
        .isEqualTo(HostTelemetry.getDefaultInstance());
  }
}
