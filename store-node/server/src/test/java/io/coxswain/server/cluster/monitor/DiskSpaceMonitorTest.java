package io.coxswain.server.cluster.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.api.etcd.AlarmResponse;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.server.base.config.CompactionMode;
import io.coxswain.server.base.config.SpaceSettings;
import io.coxswain.server.base.disk.ReservedDisk;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.lane.RecordedMailbox;
import io.coxswain.server.base.world.FakeClock;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.SimulatedDisk;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a member does while its disk fills up and when it has room again.
class DiskSpaceMonitorTest {
  private static final long MEMBER = 7;
  private static final long MARGIN = 1000;
  private static final long RESERVE = 300;
  private static final long QUOTA = 1000;
  private static final CompactionMode RETENTION =
      new CompactionMode.Periodic(Duration.ofMinutes(5));
  private static final AlarmMember ALARM =
      AlarmMember.newBuilder().setMemberID(MEMBER).setAlarm(AlarmType.NOSPACE).build();

  private final SimulatedDisk whole = new SimulatedDisk(new SeededRandomness(1));
  private final FakeClock clock = new FakeClock();
  private final List<AlarmAction> asked = new ArrayList<>();
  private final RecordedMailbox<DiskSpaceMonitor.Event> box = new RecordedMailbox<>();
  private List<AlarmMember> alarms = List.of();
  private long used;
  private CompactionMode compaction = CompactionMode.OFF;
  private boolean keysFillMemory;
  private long reserve = RESERVE;
  private boolean leaderless;
  private long unflushed;
  private int flushes;
  private long room;
  private long deleted;
  private int compactions;
  private SpaceSettings flags = new SpaceSettings(QUOTA, CompactionMode.OFF);
  private DiskSpaceMonitor watch = started();

  @BeforeEach
  void makeTheDirectoryThatEveryMemberHas() throws IOException {
    whole.createDirectories("member");
    whole.syncDirectory("");
  }

  @Test
  void whileThereIsRoomNothingIsAskedAndAPartIsHeldBack() throws Exception {
    look();
    assertThat(watch.isSpaceLow()).isFalse();
    assertThat(asked).isEmpty();
    assertThat(whole.content("member/reserve")).hasSize((int) RESERVE);
  }

  @Test
  void aDiskThatIsNearlyFullRaisesTheAlarmAndRoomLowersIt() {
    free(MARGIN - 1);
    look();
    assertThat(watch.isSpaceLow()).isTrue();
    assertThat(alarms).containsExactly(ALARM);

    free(2 * MARGIN - 1);
    look();
    assertThat(watch.isSpaceLow()).as("no alarm that comes and goes with every entry").isTrue();
    assertThat(asked).containsExactly(AlarmAction.ACTIVATE);

    free(2 * MARGIN);
    look();
    assertThat(watch.isSpaceLow()).isFalse();
    assertThat(alarms).isEmpty();
    look();
    assertThat(asked).containsExactly(AlarmAction.ACTIVATE, AlarmAction.DEACTIVATE);
  }

  @Test
  void freeSpaceClearsTheAlarmAfterARestartEvenIfNoByteWasFree() {
    free(0);
    look();
    assertThat(alarms).containsExactly(ALARM);

    whole.crash();
    watch = started();
    free(2 * MARGIN);
    look();
    assertThat(alarms).isEmpty();
  }

  @Test
  void freeSpaceClearsTheAlarmIfItsCauseCouldNotBeRecorded() {
    free(0);
    whole.trouble().refuseNewFiles(true);
    look();
    assertThat(whole.exists("member/disk-was-full")).isFalse();
    assertThat(alarms).containsExactly(ALARM);
    free(2 * MARGIN);
    look();
    assertThat(alarms).isEmpty();

    whole.trouble().refuseNewFiles(false);
    look();
    assertThat(whole.exists("member/disk-was-full")).isFalse();
  }

  @Test
  void theCauseIsRecordedAsSoonAsTheDiskAllowsIt() {
    free(0);
    whole.trouble().refuseNewFiles(true);
    look();
    whole.trouble().refuseNewFiles(false);
    look();
    assertThat(alarms).containsExactly(ALARM);

    whole.crash();
    watch = started();
    free(2 * MARGIN);
    look();
    assertThat(alarms).isEmpty();
  }

  @Test
  void whatMemoryHoldsHasToFitToo() {
    free(MARGIN + 500);
    unflushed = 500;
    look();
    assertThat(watch.isSpaceLow()).isFalse();
    unflushed = 501;
    look();
    assertThat(watch.isSpaceLow()).isTrue();
  }

  @Test
  void beforeSpaceIsShortMemoryIsFlushedForARoomierMargin() {
    unflushed = MARGIN;
    free(4 * MARGIN);
    look();
    assertThat(flushes).isZero();
    free(4 * MARGIN - 1);
    look();
    look();
    assertThat(flushes).as("not at every look").isEqualTo(1);
    assertThat(watch.isSpaceLow()).isFalse();
    clock.advanceSeconds(2);
    look();
    assertThat(flushes).isEqualTo(2);
    unflushed = MARGIN / 4;
    free(MARGIN);
    clock.advanceSeconds(2);
    look();
    assertThat(flushes).as("there is little to flush").isEqualTo(2);
    unflushed = MARGIN;
    clock.advanceSeconds(2);
    look();
    assertThat(flushes).as("there is no room for what a flush writes").isEqualTo(2);
  }

  @Test
  void compactionsLeaveRoomForAFlushAndForTheLog() {
    unflushed = 500;
    free(MARGIN);
    look();
    assertThat(room).isEqualTo(MARGIN - 500 - RESERVE);
    free(500);
    look();
    assertThat(room).isZero();
  }

  @Test
  void whileSpaceIsShortWhatWasDeletedGivesItsRoomBack() {
    deleted = MARGIN;
    free(2 * MARGIN);
    look();
    assertThat(compactions).as("there is no hurry").isZero();
    free(MARGIN);
    used = MARGIN - RESERVE;
    look();
    assertThat(compactions).as("what remains would find no room").isZero();
    used = 10;
    look();
    look();
    assertThat(compactions).as("not at every look").isEqualTo(1);
    clock.advanceSeconds(30);
    deleted = MARGIN / 4;
    look();
    assertThat(compactions).as("it would not help").isEqualTo(1);
  }

  @Test
  void onALargeDiskWhatWasDeletedDoesNotPileUp() {
    free(1L << 40);
    used = 400L << 20;
    deleted = 500L << 20;
    look();
    assertThat(compactions).as("it is little").isZero();
    deleted = 600L << 20;
    look();
    assertThat(compactions).isEqualTo(1);
    clock.advanceSeconds(30);
    used = 700L << 20;
    look();
    assertThat(compactions).as("more than that remains").isEqualTo(1);
  }

  @Test
  void anAlarmThatCouldNotBeRaisedIsRaisedLater() {
    leaderless = true;
    free(0);
    look();
    look();
    assertThat(asked).hasSize(2);
    leaderless = false;
    look();
    assertThat(alarms).containsExactly(ALARM);
  }

  @Test
  void aPersonWhoDisarmsTooEarlyIsContradicted() {
    free(0);
    look();
    alarms = List.of();
    look();
    assertThat(alarms).containsExactly(ALARM);
  }

  @Test
  void anAlarmOfTheQuotaIsLeftToAPerson() {
    alarms = List.of(ALARM);
    look();
    assertThat(asked).as("it was never raised for the disk").isEmpty();

    alarms = List.of();
    free(MARGIN - 1);
    look();
    used = QUOTA;
    free(2 * MARGIN);
    look();
    used = 0;
    look();
    assertThat(alarms).as("it had a second reason").containsExactly(ALARM);
  }

  @Test
  void aMemberThatStartsWithRoomLowersWhatItHadRaised() {
    free(MARGIN - 1);
    look();
    whole.processEnded();
    watch = started();
    look();
    assertThat(alarms).containsExactly(ALARM);
    free(2 * MARGIN);
    look();
    assertThat(alarms).isEmpty();
  }

  /// Others may have more memory, and take writes for as long as theirs lasts.
  @Test
  void keysThatFillTheMemoryOfThisMemberRaiseTheAlarm() {
    keysFillMemory = true;
    look();
    assertThat(alarms).containsExactly(ALARM);
    look();
    assertThat(asked).hasSize(1);

    keysFillMemory = false;
    look();
    assertThat(alarms).as("as in etcd, it stays until somebody speaks").containsExactly(ALARM);
  }

  @Test
  void roomOnTheDiskIsNoReasonToLowerAnAlarmWhileKeysFillTheMemory() {
    free(MARGIN - 1);
    look();
    keysFillMemory = true;
    free(2 * MARGIN);
    look();
    keysFillMemory = false;
    look();
    assertThat(asked).containsExactly(AlarmAction.ACTIVATE);
  }

  @Test
  void moreIsHeldBackOnADiskThatHasGrown() throws Exception {
    look();
    reserve = 2 * RESERVE;
    look();
    assertThat(whole.content("member/reserve")).hasSize((int) (2 * RESERVE));
  }

  @Test
  void muchThatIsWrittenIsLookedAfterAtOnce() {
    watch.recordWritten(MARGIN / 4);
    assertThat(box.taken()).isEmpty();
    watch.recordWritten(1);
    watch.recordWritten(MARGIN);
    assertThat(box.taken()).containsExactly(new DiskSpaceMonitor.Event.CheckSpaceNow());
  }

  @Test
  void marginsAreSharesOfSmallDisksAndBoundedOnLargeOnes() {
    assertThat(DiskSpaceMonitor.Margin.of(64 << 20))
        .isEqualTo(new DiskSpaceMonitor.Margin((64 << 20) / 10, 2 << 20));
    assertThat(DiskSpaceMonitor.Margin.of(1L << 40))
        .isEqualTo(new DiskSpaceMonitor.Margin(256 << 20, 32 << 20));
  }

  @Test
  void aLargerQuotaEndsTheAlarmOnceThereIsRoom() {
    used = QUOTA;
    alarms = List.of(ALARM);
    look();
    assertThat(asked).as("as in etcd, it stays until somebody speaks").isEmpty();

    configure(QUOTA * 5 / 4);
    look();
    assertThat(asked).as("80 % of the new quota are in use").isEmpty();
    used--;
    look();
    assertThat(alarms).isEmpty();

    alarms = List.of(ALARM);
    look();
    assertThat(alarms).as("one that comes later has its own answer").containsExactly(ALARM);
  }

  @Test
  void anotherSettingIsNoAnswerToAnAlarm() {
    alarms = List.of(ALARM);
    configure(QUOTA);
    configure(QUOTA - 1);
    look();
    assertThat(asked).isEmpty();
  }

  /// A write that was refused under the old quota raises it a moment after the new one is in force.
  @Test
  void anAlarmThatIsStillOnItsWayIsAnsweredToo() {
    used = QUOTA;
    configure(2 * QUOTA);
    assertThat(asked).containsExactly(AlarmAction.DEACTIVATE);
  }

  @Test
  void whatItWasToldOutlivesARestartAndOtherFlagsAreANewerWord() {
    used = QUOTA;
    alarms = List.of(ALARM);
    free(MARGIN - 1);
    look();
    configure(2 * QUOTA);
    assertThat(compaction).isEqualTo(RETENTION);
    whole.processEnded();
    watch = started();
    assertThat(watch.settings()).isEqualTo(new SpaceSettings(2 * QUOTA, RETENTION));
    free(Long.MAX_VALUE);
    look();
    assertThat(alarms).as("the answer to the alarm is remembered as well").isEmpty();

    whole.processEnded();
    flags = new SpaceSettings(3 * QUOTA, CompactionMode.OFF);
    assertThat(started().settings()).isEqualTo(flags);
  }

  /// Tells it so, and lets all follow from it.
  private void configure(long quota) {
    SpaceSettings next = new SpaceSettings(quota, RETENTION);
    CompletableFuture<SpaceSettings> done = watch.configure(next);
    drain();
    assertThat(done).isCompletedWithValue(next);
  }

  private DiskSpaceMonitor started() {
    ReservedDisk disk = new ReservedDisk(whole, RESERVE, new SeededRandomness(2));
    return new DiskSpaceMonitor(
        box,
        disk,
        new DiskSpaceMonitor.Context(
            MEMBER, new Log(), () -> alarms, new Files(), () -> keysFillMemory),
        new DiskSpaceMonitor.Rules(
            new SpaceLimits(disk, flags),
            _ -> new DiskSpaceMonitor.Margin(MARGIN, reserve),
            wanted -> compaction = wanted),
        clock);
  }

  /// Lets the next round come, and all that follows from it.
  private void look() {
    watch.onDeadline();
    drain();
  }

  private void drain() {
    while (!box.taken().isEmpty()) {
      watch.on(box.taken().removeFirst());
    }
  }

  private final class Files implements SpaceReclaimer.Files {
    @Override
    public long unflushedBytes() {
      return unflushed;
    }

    @Override
    public long deletedBytes() {
      return deleted;
    }

    @Override
    public long storedBytes() {
      return used;
    }

    @Override
    public void allowCompactions(long bytes) {
      room = bytes;
    }

    @Override
    public void flush() {
      flushes++;
    }

    @Override
    public void compact() {
      compactions++;
    }
  }

  private void free(long bytes) {
    whole.trouble().limitFreeBytes(bytes);
  }

  /// A cluster that applies at once, if it has a leader.
  private final class Log implements Proposals {
    @Override
    public CompletableFuture<Applied> propose(
        Caller caller, RequestKind kind, MessageLite request) {
      AlarmRequest alarm = (AlarmRequest) request;
      assertThat(kind).isEqualTo(RequestKind.ALARM);
      assertThat(alarm.getAlarm()).isEqualTo(AlarmType.NOSPACE);
      asked.add(alarm.getAction());
      if (leaderless) {
        return CompletableFuture.failedFuture(new RequestFailed(WireError.NO_LEADER));
      }
      alarms = alarm.getAction() == AlarmAction.ACTIVATE ? List.of(ALARM) : List.of();
      return CompletableFuture.completedFuture(
          new Applied(1, 1, AlarmResponse.getDefaultInstance()));
    }
  }
}
