package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.SingleMember;
import io.coxswain.server.metrics.MetricText;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Settings that are allowed, though nobody should want them, start a member that serves.
@Timeout(120)
class ExtremeSettingsIT {
  private static final String DAY_AND_AGE = "2562047h";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--max-request-bytes=2147483647 --max-txn-ops=2147483647 --max-learners=2147483647"
            + " --max-concurrent-streams=4294967295",
        "--max-request-bytes=1 --max-txn-ops=1 --max-learners=0 --max-concurrent-streams=1",
        "--max-concurrent-streams=0 --snapshot-count=0",
        "--snapshot-count=9223372036854775807 --snapshot-catchup-entries=9223372036854775807"
            + " --quota-backend-bytes=9223372036854775807",
        "--snapshot-count=1 --snapshot-catchup-entries=1"
            + " --quota-backend-bytes=-9223372036854775808",
        "--grpc-keepalive-min-time=1ns --grpc-keepalive-interval=1ns --grpc-keepalive-timeout=1ns",
        "--corrupt-check-time=1ns --compact-hash-check-time=1ns --warning-apply-duration=0"
            + " --feature-gates=CompactHashCheck=true",
        "--auto-compaction-retention=10ms --snapshot-bytes-per-second=9223372036854775807",
        "--auto-compaction-mode=revision --auto-compaction-retention=999999999999999999",
        "--grpc-keepalive-min-time=" + DAY_AND_AGE + " --grpc-keepalive-interval=" + DAY_AND_AGE,
        "--grpc-keepalive-timeout="
            + DAY_AND_AGE
            + " --watch-progress-notify-interval="
            + DAY_AND_AGE,
        "--corrupt-check-time=" + DAY_AND_AGE + " --compact-hash-check-time=" + DAY_AND_AGE,
        "--auto-compaction-retention=" + DAY_AND_AGE + " --warning-apply-duration=" + DAY_AND_AGE
      })
  void aMemberServes(String flags, @TempDir Path directory) throws Exception {
    try (SingleMember member = SingleMember.start(directory, flags.split(" "))) {
      assertThat(MetricText.of(member.clientUrl()).sum("etcd_server_has_leader")).isEqualTo(1);
    }
  }
}
