package io.coxswain.diagnosis;

import static io.coxswain.diagnosis.Patient.recurring;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Campaign.Trigger;
import io.coxswain.api.telemetry.Finding;
import io.coxswain.api.telemetry.LinkTelemetry.Path;
import io.coxswain.api.telemetry.WriteStall;
import io.coxswain.tempo.Timing;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.junit.jupiter.params.provider.ValueSource;

class DiagnosisTest {
  private final Patient patient = new Patient();

  /// Answers what the finding is to say.
  private String inflict(Cause cause) {
    return switch (cause) {
      case DAMAGED_BYTES -> {
        patient.link(2, 1).setDamaged(recurring(1));
        yield "messages from a reached b with a bad checksum";
      }
      case SPACE_EXCEEDED -> {
        patient.member(2).getSpaceAlarmBuilder().setUsedBytes(9 << 20).setQuotaBytes(8 << 20);
        yield "b has raised NOSPACE, with 9 MiB of data, a quota of 8 MiB";
      }
      case ONE_WAY_PATH -> {
        patient.link(1, 3).setConnected(false);
        yield "from a to c fail, although the other direction works";
      }
      case SLOW_DISK -> {
        patient.member(3).getDiskBuilder().setP99Millis(4).setStalls(recurring(900));
        yield "c had 48 fsyncs above 500 ms in an hour, with a p99 of 4.0 ms, which suggests"
            + " exhausted burst credits or a noisy neighbor";
      }
      case CPU_STARVED -> {
        patient
            .member(2)
            .setPauses(recurring(400))
            .getHostBuilder()
            .setThrottledShare(0.8)
            .setLimitCores(0.2);
        yield "b is throttled in 80 % of its scheduling periods by a CPU limit of 200m";
      }
      case LONG_PAUSES -> {
        patient
            .member(1)
            .setPauses(recurring(700))
            .setContactDelays(recurring(690))
            .getDiskBuilder()
            .setStalls(recurring(705));
        patient.link(2, 1).setDelays(recurring(710));
        yield "a repeatedly pauses for 700 ms";
      }
      case PACKET_LOSS -> {
        patient.link(1, 2).setLoss(0.03).setLosing(true).setDelays(recurring(600));
        yield "3.0 % of the messages from a to b";
      }
      case NETWORK_SLOW -> {
        patient.link(2, 3).setRoundTripMillis(160);
        yield "from b to c is 160 ms, which requires an election timeout of 1600 ms (currently 500"
            + " ms)";
      }
      case FLAPPING_MEMBER -> {
        LongStream.range(0, 8).forEach(i -> patient.campaign(3, Trigger.SILENT, 1, 1, i * 9000));
        patient.campaign(2, Trigger.SILENT, 3, 2, 90_000);
        patient.campaign(1, Trigger.SILENT, 2, 1, 80_000);
        patient.campaign(2, Trigger.HAND_OVER, 1, 2, 99_000);
        yield "c caused 9 of the 10 unplanned elections";
      }
      case NETWORK_JITTER -> {
        patient
            .link(1, 2)
            .setPath(Path.DIRECT)
            .setDelays(recurring(600))
            .setTcpDelays(recurring(370));
        yield "from a to b repeatedly take 601 ms";
      }
      case UNKNOWN_DELAY -> {
        patient.link(1, 2).setDelays(recurring(600));
        yield "the cause is unknown";
      }
      case OVERLOADED -> {
        patient.member(1).getQueuesBuilder().setBacklog(recurring(2000));
        yield "2000 ms in the queues of a";
      }
      case TIMING_TOO_TIGHT -> {
        patient.member(1).setContactDelays(recurring(300));
        yield "a repeatedly receives responses from a quorum 300 ms late";
      }
      case CLOCK_DIFFERENCE -> {
        patient.setClocks(0, 0, 5000);
        yield "the clock of c is 5.0 s ahead of that of a and b, measured to within 0.1 s";
      }
    };
  }

  @ParameterizedTest
  @EnumSource
  void eachCauseIsNamedAloneAndEndsWithIt(Cause cause) {
    String evidence = inflict(cause);
    assertThat(patient.after(4)).isEmpty();
    assertThat(patient.after(20))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.getCause()).isEqualTo(cause.label());
          assertThat(finding.getEvidence()).contains(evidence);
          assertThat(finding.getHarmful()).isEqualTo(cause != Cause.CLOCK_DIFFERENCE);
          assertThat(finding.getSinceUnixMillis()).isEqualTo(2000);
        });
    assertThat(patient.timing).as("nobody asked for tuning").hasToString("50/500 ms");
    patient.heal();
    assertThat(patient.after(16)).hasSize(1);
    assertThat(patient.after(4)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "CLOCK_DIFFERENCE")
  void aLongerTimeoutMakesLatenessHarmlessAndNothingElse(Cause cause) {
    inflict(cause);
    patient.after(30);
    patient.stalls(WriteStall.Kind.QUORUM_GAP, 1000);
    patient.tune();
    assertThat(patient.after(24).stream().noneMatch(Finding::getHarmful))
        .isEqualTo(cause.isMitigatedByLongerTimeout());
  }

  @Test
  void aTimeoutAboveTheRequiredOneEndsTimingTooTight() {
    inflict(Cause.TIMING_TOO_TIGHT);
    Finding finding = patient.after(30).getFirst();
    assertThat(finding.getCause()).isEqualTo("TimingTooTight");
    Matcher required = Pattern.compile("timeout of (\\d+) ms").matcher(finding.getEvidence());
    assertThat(required.find()).as(finding.getEvidence()).isTrue();

    patient.retime(new Timing(50, Integer.parseInt(required.group(1)) + 1, 50));
    assertThat(patient.after(30)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {260, 300, 340, 550, 1200, 9000})
  void theRecommendedTimeoutsEndTimingTooTight(int delayMillis) {
    patient.member(1).setContactDelays(recurring(delayMillis));
    Finding finding = patient.after(30).getFirst();
    assertThat(finding.getCause()).isEqualTo("TimingTooTight");
    Matcher advice = Pattern.compile("are (\\d+)/(\\d+) ms").matcher(finding.getAction());
    assertThat(advice.find()).as(finding.getAction()).isTrue();

    patient.retime(
        new Timing(Long.parseLong(advice.group(1)), Long.parseLong(advice.group(2)), 50));
    assertThat(patient.after(30)).isEmpty();
  }

  @Test
  void oneElectionDoesNotReviveFlappingThatHasCeased() {
    LongStream.of(853, 844, 725, 722, 713, 286)
        .forEach(seconds -> patient.campaign(3, Trigger.SILENT, 1, 1, seconds * 1000));
    assertThat(patient.after(24)).isEmpty();

    LongStream.of(20_000, 10_000, 0).forEach(age -> patient.campaign(3, Trigger.SILENT, 1, 1, age));
    assertThat(patient.after(24)).extracting(Finding::getCause).containsExactly("FlappingMember");
  }

  @Test
  void noFindingPromisesAnIncreaseThatThePlannerDoesNotMake() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      Patient any = new Patient();
      any.tune();
      for (long id = 1; id <= 3; id++) {
        any.member(id)
            .setPauses(recurring(Math.exp(random.nextDouble(8))))
            .setContactDelays(recurring(Math.exp(random.nextDouble(7))));
        any.link(id, id % 3 + 1)
            .setRoundTripMillis(Math.exp(random.nextDouble(6)))
            .setDelays(recurring(Math.exp(random.nextDouble(7))))
            .setLoss(random.nextInt(2) * 0.02)
            .setLosing(true);
      }
      assertThat(any.after(70))
          .as("seed %d", seed)
          .noneMatch(finding -> finding.getAction().contains("is raising"));
    }
  }

  @Test
  void severalAreOrderedByHarm() {
    patient.member(2).getDiskBuilder().setP99Millis(40).setRecentMillis(40);
    inflict(Cause.NETWORK_SLOW);
    inflict(Cause.DAMAGED_BYTES);
    assertThat(patient.after(10))
        .extracting(Finding::getCause)
        .containsExactly("DamagedBytes", "NetworkSlow", "SlowDisk");
  }

  @Test
  void aMeasurementAtItsLimitDoesNotFlicker() {
    for (int i = 0; i < 10; i++) {
      patient.link(1, 2).setRoundTripMillis(i % 2 == 0 ? 52 : 48);
      assertThat(patient.after(100)).extracting(Finding::getSinceUnixMillis).containsExactly(2000L);
    }
  }

  @Test
  void aStarvedMemberThatAnswersLateIsNoSlowNetworkButMayBeBehindOne() {
    inflict(Cause.CPU_STARVED);
    patient.link(1, 2).setRoundTripMillis(380);
    patient.link(3, 2).setRoundTripMillis(350);
    assertThat(patient.after(60)).extracting(Finding::getCause).containsExactly("CpuStarved");

    patient.link(2, 1).setRoundTripMillis(160);
    assertThat(patient.after(60)).extracting(Finding::getCause).contains("NetworkSlow");
  }

  @Test
  void aMemberThatIsDownIsNoFaultOfAPath() {
    patient.link(1, 3).setConnected(false).setHeard(false);
    patient.link(2, 3).setConnected(false).setHeard(false);
    assertThat(patient.after(60)).isEmpty();
    assertThat(patient.assessment.getComplete()).isFalse();
  }
}
