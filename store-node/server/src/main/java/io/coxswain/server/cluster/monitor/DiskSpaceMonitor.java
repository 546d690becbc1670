package io.coxswain.server.cluster.monitor;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.server.base.config.CompactionMode;
import io.coxswain.server.base.config.SpaceSettings;
import io.coxswain.server.base.disk.ReservedDisk;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.Lane;
import io.coxswain.server.base.lane.Mailbox;
import io.coxswain.server.base.world.Clock;
import io.coxswain.server.statemachine.contract.Proposals;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The lane that stops writes before the disk is too full for the WAL. When free space falls below
/// the margin, this member rejects writes and raises the NOSPACE alarm, so that all members do.
/// Reads, deletes and compactions continue. It clears that alarm when twice the margin is free
/// (decision 011).
///
/// An alarm caused by the quota stays until an administrator disarms it or raises the quota. After
/// a raise, it is cleared once the data takes less than 80 % of the quota. This member also raises
/// the alarm when keys fill its memory, because the members that accept the writes may have more.
/// That alarm needs an administrator too.
///
/// It checks twice a second, and sooner after heavy writes. It may block.
public final class DiskSpaceMonitor implements Lane<DiskSpaceMonitor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);
  private static final long ROUND_NANOS = 500_000_000L;

  private final Mailbox<Event> mailbox;
  private final ReservedDisk disk;
  private final Context member;
  private final Rules rules;
  private final Clock clock;
  private final NoSpaceAlarm alarm;
  private final FullDiskMarker marker;
  private final GrowthMeter growth;
  private final SpaceReclaimer reclaim;
  private final AtomicLong writtenBytes = new AtomicLong();
  private final AtomicBoolean checkRequested = new AtomicBoolean();
  private volatile boolean low;
  private volatile long freeBytes = Long.MAX_VALUE;
  private volatile long diskBytes;
  private volatile Margin margin;
  private long roundAtNanos;

  /// The events of this lane.
  public sealed interface Event {
    /// Requests an early check after heavy writes.
    record CheckSpaceNow() implements Event {}

    /// A proposed alarm change was applied, or failed.
    record AlarmProposalDone(AlarmAction action, boolean applied) implements Event {}

    /// Changes the settings.
    ///
    /// @param done completes with the settings once they are in effect
    record Configure(SpaceSettings next, CompletableFuture<SpaceSettings> done) implements Event {}
  }

  /// The monitor's dependencies.
  ///
  /// @param alarms the active alarms
  /// @param files the state store's files, whose stored bytes are compared with the quota
  /// @param keysFillMemory whether the memory for keys is exhausted
  public record Context(
      long id,
      Proposals proposals,
      Supplier<List<AlarmMember>> alarms,
      SpaceReclaimer.Files files,
      BooleanSupplier keysFillMemory) {}

  /// The monitor's configuration.
  ///
  /// @param margins computes the margin from the disk's capacity, which may grow
  /// @param compaction notified when the compaction mode changes
  public record Rules(
      SpaceLimits limits, LongFunction<Margin> margins, Consumer<CompactionMode> compaction) {}

  /// The disk space that must stay free, in addition to the space for unflushed data.
  ///
  /// @param bytes the margin, which must cover the writes between two checks
  /// @param reserveBytes additional space that is reserved for the WAL
  public record Margin(long bytes, long reserveBytes) {
    private static final long BYTES_MAX = 256L << 20;
    private static final long RESERVE_BYTES_MAX = 32L << 20;
    private static final int SHARE = 10;
    private static final int RESERVE_SHARE = 32;

    /// The margin is 1/10 of the disk, up to 256 MiB. The reserve is 1/32, up to 32 MiB.
    public static Margin of(long capacityBytes) {
      return new Margin(
          Math.min(BYTES_MAX, capacityBytes / SHARE),
          Math.min(RESERVE_BYTES_MAX, capacityBytes / RESERVE_SHARE));
    }
  }

  public DiskSpaceMonitor(
      Mailbox<Event> mailbox, ReservedDisk disk, Context member, Rules rules, Clock clock) {
    this.mailbox = mailbox;
    this.disk = disk;
    this.member = member;
    this.rules = rules;
    this.clock = clock;
    this.alarm = new NoSpaceAlarm(member.id(), member.alarms(), member.proposals());
    this.growth = new GrowthMeter(clock.nanoTime());
    this.reclaim = new SpaceReclaimer(member.files(), clock);
    // The disk's capacity is unknown until the first check, which is due at once and replaces this
    // margin.
    this.margin = rules.margins().apply(0);
    this.marker = new FullDiskMarker(disk);
    this.roundAtNanos = clock.nanoTime();
  }

  /// Whether free space is too low to accept writes. Thread-safe.
  public boolean isSpaceLow() {
    return low;
  }

  /// The free space at the last check. Thread-safe.
  public long freeBytes() {
    return freeBytes;
  }

  /// The disk's capacity at the last check. Thread-safe.
  public long diskBytes() {
    return diskBytes;
  }

  /// The current settings. Thread-safe.
  public SpaceSettings settings() {
    return rules.limits().current();
  }

  /// Changes the settings. The future completes when they are durable, or fails with an
  /// `IOException` if they cannot be saved. Thread-safe.
  public CompletableFuture<SpaceSettings> configure(SpaceSettings next) {
    CompletableFuture<SpaceSettings> done = new CompletableFuture<>();
    return mailbox.offer(new Event.Configure(next, done))
        ? done
        : CompletableFuture.failedFuture(new RequestFailed(WireError.TOO_MANY_REQUESTS));
  }

  /// The data's growth rate, as estimated by [GrowthMeter]. Thread-safe.
  public Optional<Long> growthBytesPerHour() {
    return growth.bytesPerHour();
  }

  /// Counts bytes written to the WAL, and requests an early check once they exceed a quarter of the
  /// free space margin. Thread-safe.
  public void recordWritten(long bytes) {
    if (writtenBytes.addAndGet(bytes) > margin.bytes / 4
        && checkRequested.compareAndSet(false, true)
        && !mailbox.offerUrgent(new Event.CheckSpaceNow())) {
      checkRequested.set(false);
    }
  }

  @Override
  public void on(Event event) {
    switch (event) {
      case Event.CheckSpaceNow() -> check();
      case Event.AlarmProposalDone(AlarmAction action, boolean applied) -> {
        alarm.onProposalDone();
        if (applied && action == AlarmAction.DEACTIVATE) {
          clearAlarmCause();
        }
      }
      case Event.Configure(SpaceSettings next, var done) -> configure(next, done);
    }
  }

  private void configure(SpaceSettings next, CompletableFuture<SpaceSettings> done) {
    SpaceSettings before = settings();
    long used = member.files().storedBytes();
    // An alarm caused by the old quota may be proposed but not yet applied.
    boolean alarmMayBeInFlight = !before.hasHeadroomFor(used) && next.hasHeadroomFor(used);
    boolean clearsAlarm =
        rules.limits().mayClearAlarm()
            || (next.hasLargerQuotaThan(before) && (alarmMayBeInFlight || alarm.isActive()));
    try {
      rules.limits().set(next, clearsAlarm);
      if (!next.compaction().equals(before.compaction())) {
        rules.compaction().accept(next.compaction());
      }
      done.complete(next);
      check();
    } catch (IOException notSaved) {
      done.completeExceptionally(notSaved);
    }
  }

  @Override
  public long nextDeadlineNanos() {
    return roundAtNanos;
  }

  @Override
  public void onDeadline() {
    roundAtNanos = clock.nanoTime() + ROUND_NANOS;
    check();
  }

  private void check() {
    checkRequested.set(false);
    writtenBytes.set(0);
    marker.retrySave();
    growth.sample(clock.nanoTime(), member.files().storedBytes());
    try {
      diskBytes = disk.capacityBytes();
      margin = rules.margins().apply(diskBytes);
      disk.setTargetBytes(margin.reserveBytes);
      long requiredFree = reclaim.requiredFreeBytes(margin);
      updateLowSpace(disk.freeBytes(), requiredFree);
      reclaim.reclaimIfNeeded(freeBytes, margin);
      if (low) {
        raiseAlarm();
      } else {
        onEnoughSpace(requiredFree);
      }
    } catch (IOException failure) {
      // A failed space check is not fatal. If the disk is broken, the next WAL write fails.
      LOG.atWarn()
          .addKeyValue("reason", failure.getMessage())
          .log("failed to determine the free disk space");
    }
  }

  private void updateLowSpace(long free, long requiredFree) {
    freeBytes = free;
    boolean nowLow = free < (low ? 2 * requiredFree : requiredFree);
    if (nowLow != low) {
      LOG.atWarn()
          .addKeyValue("free-bytes", free)
          .addKeyValue("margin-bytes", requiredFree)
          .log(
              nowLow
                  ? "the disk is nearly full; writes are rejected until space is freed"
                  : "the disk has enough free space again");
    }
    low = nowLow;
  }

  private void raiseAlarm() {
    if (!alarm.isActive() && !alarm.isProposing()) {
      marker.set();
      proposeAlarm(AlarmAction.ACTIVATE);
    }
  }

  private void onEnoughSpace(long requiredFree) throws IOException {
    if (!alarm.isProposing()) {
      if (member.keysFillMemory().getAsBoolean() && !alarm.isActive()) {
        proposeAlarm(AlarmAction.ACTIVATE);
      } else {
        clearAlarmIfResolved(member.files().storedBytes());
      }
    }
    if (freeBytes >= 2 * requiredFree + margin.reserveBytes && disk.missingBytes() > 0) {
      disk.grow();
    }
  }

  /// Clears the alarm if its cause is gone.
  private void clearAlarmIfResolved(long used) throws IOException {
    boolean usedUp = isQuotaExhausted(used) || member.keysFillMemory().getAsBoolean();
    if (rules.limits().mayClearAlarm() && settings().hasHeadroomFor(used) && !usedUp) {
      proposeAlarm(AlarmAction.DEACTIVATE);
    } else if (marker.isSet()) {
      if (alarm.isActive() && usedUp) {
        LOG.warn(
            "the quota or the memory for keys is also exhausted, so the NOSPACE alarm stays"
                + " active until you disarm it");
        marker.clear();
      } else {
        // Deactivate the alarm even if it is not active, because its activation may still be in
        // flight.
        proposeAlarm(AlarmAction.DEACTIVATE);
      }
    }
  }

  private boolean isQuotaExhausted(long used) {
    long quota = settings().quotaBytes();
    return quota > 0 && used >= quota;
  }

  private void clearAlarmCause() {
    try {
      marker.clear();
      rules.limits().onAlarmCleared();
    } catch (IOException failure) {
      LOG.atWarn()
          .addKeyValue("reason", failure.getMessage())
          .log("failed to delete the file that records the cause of the NOSPACE alarm");
    }
  }

  private void proposeAlarm(AlarmAction action) {
    alarm.propose(
        action,
        (proposed, applied) -> mailbox.offerUrgent(new Event.AlarmProposalDone(proposed, applied)));
  }
}
