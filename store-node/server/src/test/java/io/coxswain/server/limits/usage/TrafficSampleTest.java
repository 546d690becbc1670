package io.coxswain.server.limits.usage;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.Traffic;
import org.junit.jupiter.api.Test;

class TrafficSampleTest {
  private final TrafficSample sample = new TrafficSample(new Prefixes(1));

  @Test
  void aClientWithCountlessPrefixesIsStillNamed() {
    for (int i = 0; i < 10_000; i++) {
      sample.recordCall(
          new TrafficSample.Client("10.0.0.1", ""), "Put", copyFromUtf8(i + "/k"), 1, 1);
    }

    assertThat(sample.rows())
        .hasSize(TrafficSample.ROWS_WITH_PREFIX_MAX + 1)
        .allMatch(row -> row.getAddress().equals("10.0.0.1"));
    assertThat(sample.rows().stream().mapToLong(Traffic::getCalls).sum()).isEqualTo(10_000);
  }

  @Test
  void countlessClientsAreCountedTogether() {
    for (int i = 0; i < 10_000; i++) {
      sample.recordWatcher("host-" + i, copyFromUtf8("a/k"), false);
    }

    assertThat(sample.rows()).hasSize(TrafficSample.ROWS_WITH_CLIENT_MAX + 1);
    assertThat(sample.rows().stream().mapToLong(Traffic::getWatchers).sum()).isEqualTo(10_000);
  }
}
