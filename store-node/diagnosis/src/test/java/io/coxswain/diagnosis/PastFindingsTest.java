package io.coxswain.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.api.telemetry.Peaks;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PastFindingsTest {
  private final Patient patient = new Patient();

  /// Whether small peaks continue after the large ones.
  private boolean busyHost;

  private void delay(String cause, long ageMillis) {
    Peaks peaks =
        Patient.recurring(900).toBuilder()
            .setNewestAgeMillis(busyHost ? 500 : ageMillis)
            .setRecurringNewestAgeMillis(busyHost ? ageMillis : 0)
            .build();
    switch (cause) {
      case "LongPauses" -> patient.member(2).setPauses(peaks);
      case "CpuStarved" -> patient.member(2).setPauses(peaks).setCpuWaits(peaks);
      case "PacketLoss" ->
          patient.link(1, 2).setLoss(0.03).setLosing(true).setLossAgeMillis(ageMillis);
      case "Overloaded" -> patient.member(2).getQueuesBuilder().setBacklog(peaks);
      case "SlowDisk" -> patient.member(2).getDiskBuilder().setStalls(peaks);
      case "TimingTooTight" -> patient.member(1).setContactDelays(peaks);
      case "UnknownDelay" -> patient.link(1, 2).setDelays(peaks);
      default ->
          patient
              .link(1, 2)
              .setPath(LinkTelemetry.Path.DIRECT)
              .setDelays(peaks)
              .setTcpDelays(peaks);
    }
  }

  private static void assertOne(List<Finding> findings, String cause, boolean past) {
    assertThat(findings).extracting(Finding::getCause).containsExactly(cause);
    assertThat(findings.getFirst().getEvidence().startsWith("not seen lately")).isEqualTo(past);
  }

  static List<String> causes() {
    return List.of(
        "CpuStarved",
        "PacketLoss",
        "LongPauses",
        "Overloaded",
        "SlowDisk",
        "TimingTooTight",
        "UnknownDelay",
        "NetworkJitter");
  }

  @ParameterizedTest
  @MethodSource("causes")
  void smallPeaksDoNotKeepAFindingCurrent(String cause) {
    busyHost = true;
    onlyARecentDelayStartsAFindingAndAnOldOneIsMarked(cause);
  }

  @ParameterizedTest
  @MethodSource("causes")
  void onlyARecentDelayStartsAFindingAndAnOldOneIsMarked(String cause) {
    delay(cause, 25_000);
    assertThat(patient.after(30)).isEmpty();

    delay(cause, 1000);
    assertOne(patient.after(30), cause, false);
    delay(cause, 25_000);
    assertOne(patient.after(2), cause, true);
    delay(cause, 1000);
    assertOne(patient.after(2), cause, false);
  }

  @Test
  void aRareDelayRaisesAFindingWhenItRecurs() {
    delay("UnknownDelay", 1000);
    assertThat(patient.after(4)).isEmpty();
    delay("UnknownDelay", 20_000);
    assertThat(patient.after(20)).isEmpty();

    delay("UnknownDelay", 1000);
    assertOne(patient.after(2), "UnknownDelay", false);
  }

  @Test
  void aFindingIsMarkedOnceUntilItClears() {
    patient.roundTrip(1, 2, 300);
    assertOne(patient.after(10), "NetworkSlow", false);
    patient.heal();

    assertThat(patient.after(10).getFirst().getEvidence()).containsOnlyOnce("not seen lately");
    assertThat(patient.after(20)).isEmpty();
  }

  @Test
  void theEvidenceOfAHarmfulFindingIsMarkedWhenOnlyAWarningRemains() {
    patient.member(2).getDiskBuilder().setP99Millis(400).setRecentMillis(400);
    assertOne(patient.after(10), "SlowDisk", false);
    patient.member(2).getDiskBuilder().setRecentMillis(20);
    assertOne(patient.after(4), "SlowDisk", true);
    assertOne(patient.after(20), "SlowDisk", false);
  }

  @Test
  void oldWaitsDoNotMakeCurrentThrottlingPast() {
    delay("CpuStarved", 25_000);
    patient.member(2).getHostBuilder().setThrottledShare(0.5);
    assertOne(patient.after(10), "CpuStarved", false);
  }
}
