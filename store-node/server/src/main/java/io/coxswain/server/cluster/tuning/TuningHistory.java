package io.coxswain.server.cluster.tuning;

import io.coxswain.api.admin.DescribeTimingHistoryResponse;
import io.coxswain.api.admin.RoundTripSample;
import io.coxswain.api.admin.TimingEpoch;
import io.coxswain.api.admin.TimingSample;
import io.coxswain.api.telemetry.LinkTelemetry;
import io.coxswain.api.telemetry.Telemetry;
import io.coxswain.api.telemetry.TimingProposal;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.RaftStatus;
import io.coxswain.raft.Timing;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.cluster.timing.Meters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Keeps this member's last hour of round trips, pauses, fsyncs and timeouts, for `kubectl coxswain
/// timing`. The history is not used for tuning or sent to other members. Thread-safe.
public final class TuningHistory {
  static final Duration WINDOW = Duration.ofHours(1);
  static final Duration INTERVAL = Duration.ofSeconds(10);
  static final int EPOCHS_MAX = 360;

  private final Meters meters;
  private final Clock clock;

  /// The samples, oldest first. Each but the last covers at least [#INTERVAL], which bounds their
  /// number.
  private final List<Dated<TimingSample>> samples = new ArrayList<>();

  private final List<Dated<TimingEpoch>> epochs = new ArrayList<>();
  private long recordedNanos;

  private record Dated<T>(long atNanos, T value) {}

  TuningHistory(Meters meters, Clock clock) {
    this.meters = meters;
    this.clock = clock;
    this.recordedNanos = clock.nanoTime();
  }

  /// Adds one round of measurements.
  ///
  /// @param proposal the last change that the leader's planner asked for
  void record(RaftStatus status, Telemetry own, TimingProposal proposal) {
    recordSample(own);
    // Until it hears a leader, a member that has just started may hold timeouts that the cluster
    // replaced long ago.
    if (status.leader() != MemberId.NONE) {
      recordTiming(status.timing().current(), proposal);
    }
  }

  synchronized void recordSample(Telemetry own) {
    long now = clock.nanoTime();
    boolean open =
        !samples.isEmpty() && samples.getLast().value().getDurationMillis() < INTERVAL.toMillis();
    TimingSample.Builder sample =
        open ? samples.removeLast().value().toBuilder() : TimingSample.newBuilder();
    sample.setDurationMillis(sample.getDurationMillis() + millis(now - recordedNanos));
    recordedNanos = now;

    float pause = (float) meters.pauses().getAndResetLongestPauseNanos() / 1e6f;
    sample.setPauseMillis(Math.max(sample.getPauseMillis(), pause));
    long fsyncNanos =
        Math.max(meters.disk().getAndResetLongestFsyncNanos(), meters.disk().oldestUnsyncedNanos());
    if (fsyncNanos > 0) {
      sample.setFsyncMillis(Math.max(sample.getFsyncMillis(), (float) fsyncNanos / 1e6f));
    }
    addRoundTrips(sample, own.getLinksList());

    samples.add(new Dated<>(now, sample.build()));
    while (now - samples.getFirst().atNanos() > WINDOW.toNanos()) {
      samples.removeFirst();
    }
  }

  private static void addRoundTrips(TimingSample.Builder sample, List<LinkTelemetry> links) {
    Map<Long, Float> longest = new TreeMap<>();
    sample.getRoundTripsList().forEach(trip -> longest.put(trip.getMemberId(), trip.getMillis()));
    for (LinkTelemetry link : links) {
      if (link.getConnected() && link.hasRoundTripMillis()) {
        longest.merge(link.getMemberId(), (float) link.getRoundTripMillis(), Math::max);
      }
    }
    sample.clearRoundTrips();
    longest.forEach((member, millis) ->
        sample.addRoundTrips(RoundTripSample.newBuilder().setMemberId(member).setMillis(millis)));
  }

  synchronized void recordTiming(Timing timing, TimingProposal proposal) {
    long now = clock.nanoTime();
    if (epochs.isEmpty() || epochs.getLast().value().getEpoch() != timing.epoch()) {
      epochs.add(
          new Dated<>(
              now,
              TimingEpoch.newBuilder()
                  .setEpoch(timing.epoch())
                  .setHeartbeatMillis(millis(timing.heartbeatNanos()))
                  .setElectionMillis(millis(timing.electionNanos()))
                  .build()));
    }
    // Copy the reason from the planner's proposal, which can arrive after the timeouts have
    // changed. Compare the values as well as the epoch, because a manual change may have used that
    // epoch. Never overwrite a reason: the leader later changes the text to explain why it keeps
    // the timeouts.
    Dated<TimingEpoch> last = epochs.removeLast();
    TimingEpoch.Builder epoch = last.value().toBuilder();
    if (epoch.getReason().isEmpty()
        && proposal.getEpoch() == epoch.getEpoch()
        && proposal.getHeartbeatMillis() == epoch.getHeartbeatMillis()
        && proposal.getElectionMillis() == epoch.getElectionMillis()) {
      epoch.setBinding(proposal.getBinding()).setReason(proposal.getReason());
    }
    epochs.add(new Dated<>(last.atNanos(), epoch.build()));
    // Keep the epoch that was current an hour ago, however old it is.
    while (epochs.size() > EPOCHS_MAX
        || (epochs.size() > 1 && now - epochs.get(1).atNanos() > WINDOW.toNanos())) {
      epochs.removeFirst();
    }
  }

  /// Returns the whole history, with ages relative to the current time.
  public synchronized DescribeTimingHistoryResponse describe() {
    long now = clock.nanoTime();
    DescribeTimingHistoryResponse.Builder history = DescribeTimingHistoryResponse.newBuilder();
    for (Dated<TimingSample> sample : samples) {
      history.addSamples(sample.value().toBuilder().setAgeMillis(millis(now - sample.atNanos())));
    }
    for (Dated<TimingEpoch> epoch : epochs) {
      history.addEpochs(epoch.value().toBuilder().setAgeMillis(millis(now - epoch.atNanos())));
    }
    return history.build();
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }
}
