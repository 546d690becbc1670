package io.coxswain.server.base.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.Programs;
import io.coxswain.harness.RealEtcd;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Compares the flag tables with `etcd --help`.
class EtcdFlagsIT {
  @Test
  void everyFlagOfEtcdIsKnown() throws Exception {
    String help = Programs.output(RealEtcd.program().toString(), "--help");

    assertThat(
            Pattern.compile("(?m)^  --([a-z0-9-]+)")
                .matcher(help)
                .results()
                .map(flag -> flag.group(1)))
        .hasSizeGreaterThan(100)
        .allMatch(Settings.Collector::isKnown);
  }
}
