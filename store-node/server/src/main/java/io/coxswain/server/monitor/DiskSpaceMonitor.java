package io.coxswain.server.monitor;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.server.config.CompactionMode;
import io.coxswain.server.config.SpaceSettings;
import io.coxswain.server.contract.Proposals;
import io.coxswain.server.contract.RequestFailed;
import io.coxswain.server.disk.ReservedDisk;
import io.coxswain.server.lane.Lane;
import io.coxswain.server.lane.Mailbox;
import io.coxswain.server.world.Clock;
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

/// The lane that sees the disk fill up before the log can't be written any more. While less is free than the
/// margin, this member takes no writes and the NOSPACE alarm is raised in its name, so that no member does;
/// reads, deletions and compactions go on. When twice the margin is free again, it lowers the alarm that it
/// has raised for this reason (decision 011). One that stands because the quota is used up is left to a
/// person, whose word may also be a larger quota: it goes once the data take less than 80 % of that. So is the one that it
/// raises when keys fill this member's memory: those who take the writes may have more.
///
/// Looks twice a second, and earlier when much was written. May block.
public final class DiskSpaceMonitor implements Lane<DiskSpaceMonitor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);
  private static final long ROUND_NANOS = 500_000_000L;

  private final Mailbox<Event> own;
  private final ReservedDisk disk;
  private final Context member;
  private final Rules rules;
  private final Clock clock;
  private final NoSpaceAlarm alarm;
  private final FullDiskMarker marker;
  private final GrowthMeter growth;
  private final SpaceReclaim reclaim;
  private final AtomicLong writtenBytes = new AtomicLong();
  private final AtomicBoolean lookAsked = new AtomicBoolean();
  private volatile boolean low;
  private volatile long freeBytes = Long.MAX_VALUE;
  private volatile long diskBytes;
  private volatile Margin margin;
  private long roundAtNanos;

  /// What it hears.
  public sealed interface Event {
    /// Much was written since the last look.
    record Look() implements Event {}

    /// What it proposed was applied, or failed.
    record Answered(AlarmAction action, boolean applied) implements Event {}

    /// Goes by these settings from now on.
    ///
    /// @param done completes with them when they are in force
    record Configure(SpaceSettings next, CompletableFuture<SpaceSettings> done) implements Event {}
  }

  /// The member it serves.
  ///
  /// @param alarms those that stand
  /// @param files of the state; what they store is compared with the quota
  /// @param keysFillMemory whether there is no room for another key
  public record Context(
      long id,
      Proposals proposals,
      Supplier<List<AlarmMember>> alarms,
      SpaceReclaim.Files files,
      BooleanSupplier keysFillMemory) {}

  /// What it goes by.
  ///
  /// @param margins for a disk of so many bytes, which may grow
  /// @param compaction told of a change
  public record Rules(
      SpaceLimits limits, LongFunction<Margin> margins, Consumer<CompactionMode> compaction) {}

  /// How much has to stay free, beside what memory holds that is not flushed.
  ///
  /// @param bytes at least as much as is written between two looks
  /// @param reserveBytes what is held back for the log besides
  public record Margin(long bytes, long reserveBytes) {
    private static final long BYTES_MAX = 256L << 20;
    private static final long RESERVE_BYTES_MAX = 32L << 20;
    private static final int SHARE = 10;
    private static final int RESERVE_SHARE = 32;

    /// A tenth of the disk is kept free and a thirty-second held back; on large disks 256 and 32 MiB.
    public static Margin of(long capacityBytes) {
      return new Margin(
          Math.min(BYTES_MAX, capacityBytes / SHARE),
          Math.min(RESERVE_BYTES_MAX, capacityBytes / RESERVE_SHARE));
    }
  }

  public DiskSpaceMonitor(
      Mailbox<Event> own, ReservedDisk disk, Context member, Rules rules, Clock clock) {
    this.own = own;
    this.disk = disk;
    this.member = member;
    this.rules = rules;
    this.clock = clock;
    this.alarm = new NoSpaceAlarm(member.id(), member.alarms(), member.proposals());
    this.growth = new GrowthMeter(clock.nanoTime());
    this.reclaim = new SpaceReclaim(member.files(), clock);
    this.margin = rules.margins().apply(0); // until the first look, which is due now
    this.marker = new FullDiskMarker(disk);
    this.roundAtNanos = clock.nanoTime();
  }

  /// Whether too little is free to take writes. Any thread.
  public boolean isLow() {
    return low;
  }

  /// What was free at the last look; any thread.
  public long freeBytes() {
    return freeBytes;
  }

  /// What the disk could hold at the last look, free or not; any thread.
  public long diskBytes() {
    return diskBytes;
  }

  /// What is in force; any thread.
  public SpaceSettings settings() {
    return rules.limits().current();
  }

  /// Goes by other settings, and answers when they are durable; any thread. Fails with an `IOException` if they can't be kept.
  public CompletableFuture<SpaceSettings> configure(SpaceSettings next) {
    CompletableFuture<SpaceSettings> done = new CompletableFuture<>();
    return own.offer(new Event.Configure(next, done))
        ? done
        : CompletableFuture.failedFuture(new RequestFailed(WireError.TOO_MANY_REQUESTS));
  }

  /// See [GrowthMeter]; any thread.
  public Optional<Long> growthBytesPerHour() {
    return growth.bytesPerHour();
  }

  /// Told of what the log has written; any thread.
  public void wrote(long bytes) {
    if (writtenBytes.addAndGet(bytes) > margin.bytes / 4
        && lookAsked.compareAndSet(false, true)
        && !own.offerUrgent(new Event.Look())) {
      lookAsked.set(false);
    }
  }

  @Override
  public void on(Event event) {
    switch (event) {
      case Event.Look() -> look();
      case Event.Answered(AlarmAction action, boolean applied) -> {
        alarm.answered();
        if (applied && action == AlarmAction.DEACTIVATE) {
          forget();
        }
      }
      case Event.Configure(SpaceSettings next, var done) -> configure(next, done);
    }
  }

  private void configure(SpaceSettings next, CompletableFuture<SpaceSettings> done) {
    SpaceSettings before = settings();
    long used = member.files().storedBytes();
    // An alarm that the old quota has caused may still be on its way.
    boolean comes = !before.leaveRoomFor(used) && next.leaveRoomFor(used);
    boolean answers =
        rules.limits().alarmIsAnswered()
            || (next.allowMoreThan(before) && (comes || alarm.stands()));
    try {
      rules.limits().set(next, answers);
      if (!next.compaction().equals(before.compaction())) {
        rules.compaction().accept(next.compaction());
      }
      done.complete(next);
      look();
    } catch (IOException notKept) {
      done.completeExceptionally(notKept);
    }
  }

  @Override
  public long nextDeadlineNanos() {
    return roundAtNanos;
  }

  @Override
  public void onDeadline() {
    roundAtNanos = clock.nanoTime() + ROUND_NANOS;
    look();
  }

  private void look() {
    lookAsked.set(false);
    writtenBytes.set(0);
    marker.retry();
    growth.note(clock.nanoTime(), member.files().storedBytes());
    try {
      diskBytes = disk.capacityBytes();
      margin = rules.margins().apply(diskBytes);
      disk.want(margin.reserveBytes);
      long kept = reclaim.keptBytes(margin);
      judge(disk.freeBytes(), kept);
      reclaim.look(freeBytes, margin);
      if (low) {
        holdOut();
      } else {
        recover(kept);
      }
    } catch (IOException failure) {
      // The log will meet the same disk, and decides.
      LOG.atWarn()
          .addKeyValue("reason", failure.getMessage())
          .log("failed to determine the free disk space");
    }
  }

  private void judge(long free, long kept) {
    freeBytes = free;
    boolean nowLow = free < (low ? 2 * kept : kept);
    if (nowLow != low) {
      LOG.atWarn()
          .addKeyValue("free-bytes", free)
          .addKeyValue("margin-bytes", kept)
          .log(
              nowLow
                  ? "the disk is nearly full; writes are rejected until space is freed"
                  : "the disk has enough free space again");
    }
    low = nowLow;
  }

  private void holdOut() {
    if (!alarm.stands() && !alarm.isAsking()) {
      marker.set();
      ask(AlarmAction.ACTIVATE);
    }
  }

  private void recover(long kept) throws IOException {
    if (!alarm.isAsking()) {
      if (member.keysFillMemory().getAsBoolean() && !alarm.stands()) {
        ask(AlarmAction.ACTIVATE);
      } else {
        lowerAlarm(member.files().storedBytes());
      }
    }
    if (freeBytes >= 2 * kept + margin.reserveBytes && disk.missingBytes() > 0) {
      disk.grow();
    }
  }

  /// If it stands for a reason that is gone.
  private void lowerAlarm(long used) throws IOException {
    boolean usedUp = isUsedUp(used) || member.keysFillMemory().getAsBoolean();
    if (rules.limits().alarmIsAnswered() && settings().leaveRoomFor(used) && !usedUp) {
      ask(AlarmAction.DEACTIVATE);
    } else if (marker.isSet()) {
      if (alarm.stands() && usedUp) {
        LOG.warn(
            "the quota or the memory for keys is also exhausted, so the NOSPACE alarm stays"
                + " active until you disarm it");
        marker.clear();
      } else {
        ask(AlarmAction.DEACTIVATE); // also if it is not raised: it may still be on its way
      }
    }
  }

  private boolean isUsedUp(long used) {
    long quota = settings().quotaBytes();
    return quota > 0 && used >= quota;
  }

  private void forget() {
    try {
      marker.clear();
      rules.limits().alarmIsOver();
    } catch (IOException failure) {
      LOG.atWarn()
          .addKeyValue("reason", failure.getMessage())
          .log("failed to delete the file that records the cause of the NOSPACE alarm");
    }
  }

  private void ask(AlarmAction action) {
    alarm.ask(action, (asked, applied) -> own.offerUrgent(new Event.Answered(asked, applied)));
  }
}
