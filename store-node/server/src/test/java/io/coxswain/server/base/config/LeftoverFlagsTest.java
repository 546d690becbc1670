package io.coxswain.server.base.config;

import static io.coxswain.server.base.config.Configs.file;
import static io.coxswain.server.base.config.Configs.flags;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Outdated flags and odd values on which a release of etcd starts.
class LeftoverFlagsTest {
  @ParameterizedTest
  @CsvSource({
    "experimental-initial-corrupt-check=true, feature-gates=InitialCorruptCheck=true",
    "experimental-compact-hash-check-enabled=true, feature-gates=CompactHashCheck=true",
    "experimental-enable-lease-checkpoint=true, feature-gates=LeaseCheckpoint=true",
    "experimental-corrupt-check-time=3m, corrupt-check-time=3m",
    "experimental-compact-hash-check-time=3m, compact-hash-check-time=3m",
    "experimental-warning-apply-duration=3s, warning-apply-duration=3s",
    "experimental-watch-progress-notify-interval=5s, watch-progress-notify-interval=5s",
    "experimental-snapshot-catchup-entries=7, snapshot-catchup-entries=7",
    "experimental-snapshot-catch-up-entries=7, snapshot-catchup-entries=7",
    "max-txn-ops=0, max-txn-ops=128",
    "max-request-bytes=10737418240, max-request-bytes=1073741824",
    "snapshot-count=18446744073709551615, snapshot-count=0x1000000000000000",
    "auto-compaction-mode=, auto-compaction-mode=periodic",
    "auto-compaction-retention=-5m, auto-compaction-retention=0",
    "auto-compaction-retention=1ms, auto-compaction-retention=10ms",
    "metrics=all, metrics=basic",
    "grpc-keepalive-timeout=-1s, grpc-keepalive-timeout=0",
    "cert-file=/unused, cert-file=",
    "config=c.yml, config-file=",
    "experimental-force-new-cluster=true, force-new-cluster=false"
  })
  void actsAsItsEquivalentAndTheWarningNamesThat(String given, String equivalent) {
    NodeConfig config = flags("--" + given);

    assertThat(config)
        .usingRecursiveComparison()
        .ignoringFields("warnings")
        .isEqualTo(flags("--" + equivalent));
    assertThat(config.warnings())
        .singleElement()
        .asString()
        .contains(equivalent.substring(0, equivalent.indexOf('=')));
  }

  @Test
  void theSuccessorWins() {
    assertThat(
            flags(
                    "--corrupt-check-time=0",
                    "--experimental-corrupt-check-time=1m",
                    "--feature-gates=InitialCorruptCheck=false",
                    "--experimental-initial-corrupt-check")
                .features())
        .isEqualTo(flags().features());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--proxy=on", "--proxy=readonly", "--discovery=https://example.org/t"})
  void aV2ProxyOrV2DiscoveryPreventsOnlyABootstrap(String flag) {
    InitialCluster cluster = flags(flag).bootstrap().cluster();

    assertThatThrownBy(cluster::requireValid).hasMessageContaining("not implemented");
  }

  @Test
  void aFileCanRestrictTheCommonNamesOfClients() {
    assertThat(
            file("client-transport-security: {allowed-cn: [a, b]}")
                .tls()
                .clients()
                .allowedCommonNames())
        .containsExactly("a", "b");
  }
}
