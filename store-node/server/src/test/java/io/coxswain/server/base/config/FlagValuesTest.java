package io.coxswain.server.base.config;

import static io.coxswain.server.base.config.Configs.file;
import static io.coxswain.server.base.config.Configs.flags;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Values as etcd takes them.
class FlagValuesTest {
  @Test
  void aFlagStandsInAnyOfGosForms() {
    assertThat(flags("-name", "a").name()).isEqualTo("a");
    assertThat(flags("--name", "a", "--name=b").name()).isEqualTo("b");
    assertThat(flags("--strict-reconfig-check").limits().strictReconfigCheck()).isTrue();
    assertThat(flags("--strict-reconfig-check=false").limits().strictReconfigCheck()).isFalse();
    assertThat(flags("--initial-cluster-token=a=b").bootstrap().token()).isEqualTo("a=b");
    assertThat(flags("--name=a", "--").name()).isEqualTo("a");
    assertThatThrownBy(() -> flags("--", "--name=a"))
        .hasMessageStartingWith("\"--\" is not a flag");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "t", "T", "TRUE", "true", "True"})
  void everyBooleanTakesGosWords(String yes) {
    assertThat(flags("--force-new-cluster=" + yes).bootstrap().recovery())
        .isEqualTo(NodeConfig.Bootstrap.Recovery.FORCE_NEW_CLUSTER);
    assertThat(flags("--feature-gates=CompactHashCheck=" + yes).features().checks().compacted())
        .isTrue();
    assertThat(flags("--pre-vote=" + yes).warnings()).isEmpty();
    assertThat(
            flags("--auto-tls=" + yes, "--listen-metrics-urls=https://127.0.0.1:1")
                .tls()
                .clients()
                .selfSigned())
        .isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "f", "F", "FALSE", "false", "False"})
  void everyBooleanTakesGosWordsForNo(String no) {
    assertThat(flags("--strict-reconfig-check=" + no).limits().strictReconfigCheck()).isFalse();
    assertThat(flags("--feature-gates=CompactHashCheck=" + no).features().checks().compacted())
        .isFalse();
    assertThat(flags("--auto-tls=" + no, "--unsafe-no-fsync=" + no).warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0x10, 16", "8_000, 8000", "010, 8", "0o17, 15", "0b11, 3", "+7, 7"})
  void numbersAreThoseOfGo(String written, long value) {
    assertThat(flags("--snapshot-count=" + written).limits().snapshotCount()).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({"0z17", "0e1", "0x", "08"})
  void malformedNumbersAreRejected(String written) {
    assertThatThrownBy(() -> flags("--snapshot-count=" + written))
        .hasMessageContaining("snapshot-count");
  }

  @Test
  void zeroIsTheDefaultWhereEtcdSaysSo() {
    assertThat(flags("--snapshot-count=0", "--snapshot-catchup-entries=0").limits())
        .isEqualTo(flags().limits());
    assertThat(flags("--watch-progress-notify-interval=0").features())
        .isEqualTo(flags().features());
  }

  @Test
  void watchersHearOfProgressTenTimesASecondAtMost() {
    NodeConfig config = flags("--watch-progress-notify-interval=1ms");

    assertThat(config.features().watchProgressNotifyInterval()).hasMillis(100);
    assertThat(config.warnings()).hasSize(1);
  }

  @Test
  void anEmptyFlagIsTheDefaultWhereEtcdSaysSo() {
    assertThat(
            flags(
                "--listen-peer-urls=",
                "--initial-advertise-peer-urls=",
                "--listen-client-urls=",
                "--advertise-client-urls=",
                "--listen-metrics-urls=",
                "--initial-cluster-state=",
                "--auto-compaction-retention=",
                "--metrics=",
                "--log-level=",
                "--log-format="))
        .isEqualTo(flags());
  }

  @ParameterizedTest
  @CsvSource({"INFO, INFO", "Debug, DEBUG", "warning, WARN", "WARNING, WARN", "dpanic, PANIC"})
  void levelsAreThoseOfEtcdsLogger(String written, NodeConfig.Logging.Level level) {
    assertThat(flags("--log-level=" + written).logging().level()).isEqualTo(level);
  }

  @Test
  void logsGoWhereTheyAreSent() {
    assertThat(flags("--log-outputs=stderr,a.log").logging().outputs())
        .containsExactly("stderr", "a.log");
    assertThat(file("log-outputs: [stderr, stdout]").logging().outputs())
        .containsExactly("stderr", "stdout");
    assertThat(flags("--log-outputs=systemd/journal").logging().outputs())
        .containsExactly("stderr");
  }

  /// etcd's reading, `parseCompactionRetention` in `server/embed/etcd.go`.
  @ParameterizedTest
  @CsvSource({
    "periodic, 0, PT0S",
    "periodic, 1, PT1H",
    "periodic, 24, PT24H",
    "periodic, 5m, PT5M",
    "periodic, 1h30m, PT1H30M",
    "periodic, 0s, PT0S",
  })
  void aPlainNumberIsHoursInPeriodicMode(String mode, String retention, Duration kept) {
    assertThat(compaction(mode, retention))
        .isEqualTo(kept.isZero() ? CompactionMode.OFF : new CompactionMode.Periodic(kept));
  }

  @Test
  void inRevisionModeItIsRevisions() {
    assertThat(compaction("revision", "1000")).isEqualTo(new CompactionMode.Revisions(1000));
    assertThat(compaction("revision", "0")).isEqualTo(CompactionMode.OFF);
    assertThat(compaction("revision", "5m")).isEqualTo(CompactionMode.OFF);
  }

  private static CompactionMode compaction(String mode, String retention) {
    return flags("--auto-compaction-mode=" + mode, "--auto-compaction-retention=" + retention)
        .features()
        .compaction();
  }

  /// All that etcd 3.6 had.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "compact-hash-check-enabled",
        "enable-distributed-tracing",
        "enable-lease-checkpoint",
        "enable-lease-checkpoint-persist",
        "initial-corrupt-check",
        "memory-mlock",
        "peer-skip-client-san-verification",
        "stop-grpc-service-on-defrag",
        "txn-mode-write-with-shared-buffer"
      })
  void aBareExperimentalBooleanLeavesTheNextFlagAlone(String flag) {
    assertThat(flags("--experimental-" + flag, "--name=a").name()).isEqualTo("a");
  }

  @Test
  void otherExperimentalFlagsTakeTheirValueAlong() {
    assertThat(flags("--experimental-compact-hash-check-time", "1m", "--name=a").name())
        .isEqualTo("a");
  }

  @Test
  void quotaZeroIsTheDefaultAndNegativeIsNone() {
    assertThat(flags("--quota-backend-bytes=0").limits().quotaBytes()).isEqualTo(2L << 30);
    assertThat(flags("--quota-backend-bytes=-1").limits().quotaBytes()).isZero();
    assertThat(flags("--quota-backend-bytes=" + (9L << 30)).warnings()).hasSize(1);
  }

  @Test
  void aWalDirIsADirectoryOfItsOwnOrWhereTheLogLiesAnyway() {
    assertThat(flags("--data-dir=/d", "--wal-dir=/d/wal").walDir()).isEqualTo("/d/wal");
    assertThat(flags("--data-dir=/d/", "--wal-dir=/d/member/wal/").walDir()).isEmpty();
    for (String wrong : List.of("/d", "/", "/d/member", "/d/member/state")) {
      assertThatThrownBy(() -> flags("--data-dir=/d", "--wal-dir=" + wrong))
          .hasMessageContaining("a separate directory");
    }
  }

  @Test
  void featureGatesOfEtcdAreServedIgnoredOrRefused() {
    NodeConfig config =
        NodeConfig.read(List.of("--feature-gates=PriorityRequest=true"), Map.of(), _ -> "");
    assertThat(config.warnings())
        .contains("the feature gate PriorityRequest is accepted and ignored");
    assertThat(
            flags("--feature-gates=CompactHashCheck=true", "--feature-gates=InitialCorruptCheck=1")
                .features()
                .checks())
        .as("they add up")
        .satisfies(checks -> assertThat(checks.compacted() && checks.initial()).isTrue());
    assertThat(flags("--feature-gates=AllAlpha=true,CompactHashCheck=false").features().checks())
        .satisfies(checks -> assertThat(checks.initial()).isTrue())
        .satisfies(checks -> assertThat(checks.compacted()).isFalse());
    assertThatThrownBy(
            () -> NodeConfig.read(List.of("--feature-gates=Nonsense=true"), Map.of(), _ -> ""))
        .hasMessage("unrecognized feature gate: Nonsense");
    assertThatThrownBy(
            () -> NodeConfig.read(List.of("--feature-gates=CompactHashCheck"), Map.of(), _ -> ""))
        .hasMessageContaining("must be a list of Name=true or Name=false");
  }
}
