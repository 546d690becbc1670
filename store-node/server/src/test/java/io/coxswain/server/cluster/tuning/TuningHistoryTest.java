package io.coxswain.server.cluster.tuning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coxswain.api.admin.DescribeTimingHistoryResponse;
import io.coxswain.api.admin.RoundTripSample;
import io.coxswain.api.admin.TimingEpoch;
import io.coxswain.api.admin.TimingSample;
import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.api.telemetry.TimingProposal;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.cluster.timing.Meters;
import java.util.List;
import org.junit.jupiter.api.Test;

class TuningHistoryTest {
  private static final long MILLI = 1_000_000;
  private static final TimingProposal NONE = TimingProposal.getDefaultInstance();

  private final FakeClock clock = new FakeClock();
  private final Meters meters = Meters.of(clock, _ -> new byte[0]);
  private final TuningHistory history = new TuningHistory(meters, clock);

  private static LinkTelemetry.Builder link(long member, double millis) {
    return LinkTelemetry.newBuilder()
        .setMemberId(member)
        .setConnected(true)
        .setRoundTripMillis(millis);
  }

  private void rounds(int count, LinkTelemetry.Builder... links) {
    Telemetry.Builder own = Telemetry.newBuilder();
    List.of(links).forEach(own::addLinks);
    for (int i = 0; i < count; i++) {
      clock.advanceSeconds(2);
      history.recordSample(own.build());
    }
  }

  private static Timing timing(long epoch, long election) {
    return new Timing(epoch, 50 * MILLI, election * MILLI, 0);
  }

  private static TimingProposal proposal(long epoch, long election) {
    return TimingProposal.newBuilder()
        .setEpoch(epoch)
        .setHeartbeatMillis(50)
        .setElectionMillis(election)
        .setReason("the round trip grew")
        .build();
  }

  @Test
  void aSampleHasTheLargestValuesOfItsOwnTenSeconds() {
    meters.pauses().onDeadline();
    clock.advanceNanos(meters.pauses().nextDeadlineNanos() - clock.nanoTime() + 400 * MILLI);
    meters.pauses().onDeadline();
    meters.disk().recordFsync(30 * MILLI);
    meters.disk().recordFsync(2 * MILLI);
    rounds(1, link(2, 160));
    rounds(6, link(2, 1));

    List<TimingSample> samples = history.describe().getSamplesList();
    assertThat(samples)
        .extracting(
            TimingSample::getAgeMillis,
            TimingSample::getDurationMillis,
            TimingSample::getPauseMillis,
            TimingSample::hasFsyncMillis,
            sample -> sample.getRoundTrips(0).getMillis())
        .containsExactly(tuple(4000L, 10_410L, 400f, true, 160f), tuple(0L, 4000L, 0f, false, 1f));
    assertThat(samples.getFirst().getFsyncMillis()).isEqualTo(30);
  }

  @Test
  void aDiskThatHangsShowsBeforeItsFsyncEnds() {
    meters.disk().onSubmitted(1);
    rounds(3);
    assertThat(history.describe().getSamples(0).getFsyncMillis()).isEqualTo(6000);
  }

  @Test
  void aLinkThatIsDownOrNotMeasuredHasNoRoundTrip() {
    rounds(1, link(2, 1).setConnected(false), link(3, 1).clearRoundTripMillis(), link(4, 1));
    assertThat(history.describe().getSamples(0).getRoundTripsList())
        .extracting(RoundTripSample::getMemberId)
        .containsExactly(4L);
  }

  @Test
  void onlyTheLastHourIsKept() {
    history.recordTiming(timing(1, 1000), NONE);
    history.recordTiming(timing(2, 500), NONE);
    rounds(2 * 1800, link(2, 1), link(3, 1));
    history.recordTiming(timing(3, 300), NONE);

    DescribeTimingHistoryResponse kept = history.describe();
    assertThat(kept.getSamplesList()).hasSize(361);
    assertThat(kept.getSamples(0).getAgeMillis()).isEqualTo(TuningHistory.WINDOW.toMillis());
    assertThat(kept.getEpochsList()).extracting(TimingEpoch::getEpoch).containsExactly(2L, 3L);
    assertThat(kept.getSerializedSize()).isLessThan(20_000);
  }

  @Test
  void frequentChangesDoNotGrowTheHistory() {
    for (int epoch = 1; epoch <= 1000; epoch++) {
      history.recordTiming(timing(epoch, 1000), NONE);
    }
    assertThat(history.describe().getEpochsList()).hasSize(TuningHistory.EPOCHS_MAX);
    assertThat(history.describe().getEpochsList().getLast().getEpoch()).isEqualTo(1000);
  }

  @Test
  void aReasonThatArrivesLateIsAddedAndThenKept() {
    history.recordTiming(timing(2, 2000), NONE);
    clock.advanceSeconds(2);
    history.recordTiming(timing(2, 2000), proposal(2, 2000));
    history.recordTiming(
        timing(2, 2000), proposal(2, 2000).toBuilder().setReason("rewritten").build());
    history.recordTiming(timing(2, 2000), proposal(3, 4000));
    assertThat(history.describe().getEpochsList())
        .extracting(TimingEpoch::getAgeMillis, TimingEpoch::getReason)
        .containsExactly(tuple(2000L, "the round trip grew"));
  }

  @Test
  void aManualChangeDoesNotGetTheReasonOfAProposal() {
    history.recordTiming(timing(2, 700), proposal(2, 2000));
    history.recordTiming(timing(3, 2000), proposal(2, 2000));
    assertThat(history.describe().getEpochsList())
        .extracting(TimingEpoch::getReason)
        .containsExactly("", "");
  }
}
