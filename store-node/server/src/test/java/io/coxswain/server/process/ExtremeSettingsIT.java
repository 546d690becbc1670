package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.SingleMember;
import io.coxswain.server.base.metrics.MetricText;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Settings that are allowed, though nobody should want them, start a member that serves.
@Timeout(120)
class ExtremeSettingsIT {
  /// Unrelated flags share a member. 2562047h is the longest duration in hours.
  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        --max-request-bytes=2147483647 --max-txn-ops=2147483647 --max-learners=2147483647
        --max-concurrent-streams=4294967295
        --snapshot-count=9223372036854775807 --snapshot-catchup-entries=9223372036854775807
        --quota-backend-bytes=9223372036854775807
        --grpc-keepalive-min-time=2562047h --grpc-keepalive-interval=2562047h
        --corrupt-check-time=2562047h --compact-hash-check-time=2562047h
        --auto-compaction-mode=revision --auto-compaction-retention=999999999999999999
        """,
        """
        --max-request-bytes=1 --max-txn-ops=1 --max-learners=0 --max-concurrent-streams=1
        --snapshot-count=1 --snapshot-catchup-entries=1
        --quota-backend-bytes=-9223372036854775808
        --grpc-keepalive-min-time=1ns --grpc-keepalive-interval=1ns --grpc-keepalive-timeout=1ns
        --auto-compaction-retention=2562047h --warning-apply-duration=2562047h
        """,
        """
        --max-concurrent-streams=0 --snapshot-count=0
        --corrupt-check-time=1ns --compact-hash-check-time=1ns --warning-apply-duration=0
        --feature-gates=CompactHashCheck=true
        --auto-compaction-retention=10ms --snapshot-bytes-per-second=9223372036854775807
        --grpc-keepalive-timeout=2562047h --watch-progress-notify-interval=2562047h
        """
      })
  void aMemberServes(String flags, @TempDir Path directory) throws Exception {
    try (SingleMember member = SingleMember.start(directory, flags.split("\\s"))) {
      assertThat(MetricText.of(member.clientUrl()).sum("etcd_server_has_leader")).isEqualTo(1);
    }
  }
}
