package io.coxswain.server.frontend.api.redirect;

import static io.coxswain.server.frontend.api.redirect.RedirectPolicy.Verdict.NO_LEADER;
import static io.coxswain.server.frontend.api.redirect.RedirectPolicy.Verdict.READMIT;
import static io.coxswain.server.frontend.api.redirect.RedirectPolicy.Verdict.REJECT;
import static io.coxswain.server.frontend.api.redirect.RedirectPolicy.Verdict.REJECT_SLOWLY;
import static io.coxswain.server.frontend.api.redirect.RedirectPolicy.Verdict.SERVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.frontend.api.FakeMember;
import io.coxswain.server.frontend.api.redirect.DrainSchedule.Drain;
import io.coxswain.server.frontend.api.redirect.RedirectPolicy.Decision;
import io.coxswain.server.frontend.api.redirect.RedirectPolicy.Verdict;
import io.coxswain.server.limits.memory.CallOrigin;
import io.coxswain.server.limits.memory.Holder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RedirectPolicyTest {
  private final FakeMember member = new FakeMember();
  private RedirectPolicy policy = new RedirectPolicy(member, 0);
  private long now;

  @BeforeEach
  void isolate() {
    member.leaderId = 0;
    member.health = Health.newBuilder().setSickness(Sickness.ISOLATED).setStalled(true).build();
  }

  private void slowDown(Sickness cause) {
    member.leaderId = 1;
    member.health = Health.newBuilder().setSickness(cause).setLeaderWorks(true).build();
  }

  private Attempt attempt(ClientKind client, CallKind kind, boolean requiresLeader, int request) {
    return new Attempt(
        new Attempt.Call(client, kind, requiresLeader, false, CallOrigin.INTERNAL, now, 0),
        kind,
        request);
  }

  private Attempt go(CallKind kind, boolean requiresLeader, int request) {
    return attempt(ClientKind.GO, kind, requiresLeader, request);
  }

  private Verdict decide(Attempt attempt) {
    Decision decision = policy.decideNewCall(attempt, now);
    if (decision.verdict() == REJECT || decision.verdict() == REJECT_SLOWLY) {
      policy.onRejected(attempt, decision.series(), now);
    }
    return decision.verdict();
  }

  private boolean aborts(Attempt running, Verdict admission, Duration waited, Drain drain) {
    Decision decision = new Decision(admission, Series.startingWith(running.call(), now));
    return policy.shouldAbortCall(running.call(), running.kind(), decision, waited, drain, now);
  }

  /// Attempts every 300 ms, for 4.5 s.
  private List<Verdict> repeat(IntFunction<Attempt> attempt) {
    List<Verdict> verdicts = new ArrayList<>();
    for (int i = 0; i < 15; i++) {
      now += Duration.ofMillis(300).toNanos();
      verdicts.add(decide(attempt.apply(i)));
    }
    return verdicts;
  }

  @Test
  void aWatchThatKeepsComingBackIsServedButManyDifferentOnesAreNot() {
    assertThat(repeat(i -> go(CallKind.WATCH, true, i))).containsOnly(REJECT_SLOWLY);
    assertThat(repeat(_ -> go(CallKind.WATCH, true, -1)).indexOf(READMIT)).isEqualTo(10);
  }

  @Test
  void aSlowMemberServesAReturningWatchSoonerAndKeepsIt() {
    slowDown(Sickness.DISK_STALLED);
    assertThat(repeat(_ -> go(CallKind.WATCH, true, 1)).indexOf(READMIT)).isEqualTo(4);
    assertThat(aborts(go(CallKind.WATCH, true, 1), READMIT, Duration.ofHours(1), Drain.NONE))
        .isFalse();
  }

  private Attempt watchWithPassword() {
    return new Attempt.Call(ClientKind.GO, CallKind.WATCH, false, true, CallOrigin.INTERNAL, now, 0)
        .toAttempt(1);
  }

  @Test
  void aSlowMemberKeepsAWatchThatNeedsALoginUntilItsClientShowsAnotherEndpoint() {
    slowDown(Sickness.DISK_STALLED);
    Duration waited = Duration.ofMinutes(1);
    assertThat(decide(watchWithPassword())).isEqualTo(SERVE);
    assertThat(aborts(watchWithPassword(), SERVE, waited, Drain.NONE)).isFalse();
    assertThat(aborts(watchWithPassword(), SERVE, waited, Drain.UNKNOWN_ROUTE)).isFalse();
    assertThat(aborts(watchWithPassword(), SERVE, waited, Drain.BEHIND_SERVICE)).isTrue();

    assertThat(decide(go(CallKind.READ, false, 2))).isEqualTo(REJECT);
    now += Duration.ofSeconds(4).toNanos();
    policy.tick(now);
    assertThat(aborts(watchWithPassword(), SERVE, waited, Drain.NONE)).isTrue();
    assertThat(decide(watchWithPassword())).isEqualTo(REJECT_SLOWLY);
  }

  @ParameterizedTest(name = "{0} {1}, {2} ms after the partition began, with a timeout of {3} ms")
  @CsvSource({
    "GO,      STREAMED_READ, 0,    0,     3500",
    "JAVA,    WRITE,         0,    30000, 3500",
    "JAVA,    READ,          0,    3000,  1000",
    "JAVA,    READ,          5000, 0,     2000",
    "JAVA,    READ,          8000, 0,     0",
    "JAVA,    KEEP_ALIVE,    0,    0,     0",
    "GO,      READ,          0,    0,     0",
    "PATRONI, WRITE,         0,    0,     0",
  })
  void aCallWithOneRetryWaitsOutAShortPartition(
      ClientKind client, CallKind kind, long arrivalMillis, long timeoutMillis, long heldMillis) {
    slowDown(Sickness.NONE);
    policy.tick(now);
    isolate();
    now += Duration.ofMillis(arrivalMillis).toNanos();
    long timeout = Duration.ofMillis(timeoutMillis).toNanos();
    Attempt.Call call =
        new Attempt.Call(client, kind, false, false, CallOrigin.INTERNAL, now, timeout);

    while (policy.shouldHold(call, now)) {
      assertThat(aborts(call.toAttempt(1), SERVE, Duration.ofMinutes(1), Drain.NONE)).isFalse();
      now += Duration.ofMillis(250).toNanos();
      policy.tick(now);
    }

    assertThat(Duration.ofNanos(now - call.arrivalNanos())).hasMillis(heldMillis);
  }

  @Test
  void aStalledMemberEndsAWatchThatNeedsALogin() {
    assertThat(aborts(watchWithPassword(), SERVE, Duration.ZERO, Drain.NONE)).isTrue();
  }

  @Test
  void onlyAWriteThatRequiresALeaderLearnsOfALostQuorum() {
    assertThat(repeat(_ -> go(CallKind.WRITE, false, 1))).containsOnly(REJECT_SLOWLY);
    assertThat(repeat(_ -> go(CallKind.WRITE, true, 1))).containsOnlyOnce(READMIT);
  }

  @Test
  void aReadThatRequiresALeaderWaitsOnlyOnceForThatError() {
    assertThat(repeat(_ -> go(CallKind.READ, true, 1)))
        .startsWith(REJECT_SLOWLY)
        .endsWith(READMIT, READMIT, READMIT);
  }

  @Test
  void aLoginReportsALostQuorumOnlyForAWatchThatWasEndedHere() {
    assertThat(repeat(_ -> go(CallKind.LOGIN, true, 1))).containsOnly(REJECT_SLOWLY);
    decide(go(CallKind.WATCH, true, 0));
    assertThat(repeat(_ -> go(CallKind.LOGIN, true, 1))).endsWith(NO_LEADER);
    assertThat(repeat(_ -> go(CallKind.LOGIN, false, 1))).containsOnly(REJECT);
  }

  @Test
  void ofTheCallsThatRequireALeaderOnlyWatchesAreRedirectedWhenTheOthersRefuse() {
    member.health = member.health.toBuilder().setQuorumRefuses(true).build();
    assertThat(decide(go(CallKind.WATCH, true, 1))).isEqualTo(REJECT_SLOWLY);
    assertThat(decide(go(CallKind.WRITE, true, 1))).isEqualTo(SERVE);
    assertThat(decide(go(CallKind.WRITE, false, 1))).isEqualTo(REJECT_SLOWLY);
  }

  @Test
  void aMemberThatReachesTheLeaderRenewsLeasesUntilARenewalHangs() {
    Attempt renewal = go(CallKind.KEEP_ALIVE, true, 0);
    assertThat(decide(renewal)).isEqualTo(REJECT_SLOWLY);
    slowDown(Sickness.DISK_STALLED);

    assertThat(decide(renewal)).isEqualTo(SERVE);
    assertThat(aborts(renewal, SERVE, Duration.ZERO, Drain.BEHIND_SERVICE)).isFalse();
    assertThat(aborts(renewal, SERVE, Duration.ofSeconds(1), Drain.NONE)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"READ", "WRITE", "WATCH", "KEEP_ALIVE"})
  void aStarvedMemberServesACallUnlessItsClientHasAnotherRoute(CallKind kind) {
    slowDown(Sickness.STARVED);
    member.health = member.health.toBuilder().setStalled(true).build();
    Attempt call = go(kind, true, 0);

    assertThat(decide(call)).isEqualTo(SERVE);
    assertThat(aborts(call, SERVE, Duration.ofMinutes(1), Drain.NONE)).isFalse();
    assertThat(aborts(call, SERVE, Duration.ZERO, Drain.BEHIND_SERVICE)).isTrue();
    assertThat(aborts(call, SERVE, Duration.ZERO, Drain.EVICTED)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    // client, kind, stalled, drain, aborted
    "OTHER,   WATCH,      true,  BEHIND_SERVICE, false",
    "OTHER,   READ,       true,  BEHIND_SERVICE, true",
    "OTHER,   READ,       true,  UNKNOWN_ROUTE,  false",
    "OTHER,   READ,       false, BEHIND_SERVICE, false",
    "OTHER,   KEEP_ALIVE, true,  UNKNOWN_ROUTE,  false",
    "JAVA,    WRITE,      true,  UNKNOWN_ROUTE,  false",
    "JAVA,    WRITE,      true,  BEHIND_SERVICE, true",
    "JAVA,    WATCH,      false, UNKNOWN_ROUTE,  true",
    "GO,      READ,       false, BEHIND_SERVICE, false",
    "GO,      WATCH,      false, UNKNOWN_ROUTE,  true",
    "NODE,    WATCH,      false, BEHIND_SERVICE, false",
    "NODE,    WATCH,      true,  UNKNOWN_ROUTE,  true",
    "PATRONI, WATCH,      false, BEHIND_SERVICE, false",
    "PATRONI, WATCH,      true,  UNKNOWN_ROUTE,  true",
  })
  void aDrainEndsOnlyCallsThatLoseNothingOrHaveSomewhereToGo(
      ClientKind client, CallKind kind, boolean stalled, Drain drain, boolean aborted) {
    member.health = member.health.toBuilder().setStalled(stalled).build();
    now += Duration.ofMinutes(1).toNanos();

    assertThat(aborts(attempt(client, kind, false, 1), READMIT, Duration.ofSeconds(2), drain))
        .isEqualTo(aborted);
  }

  @Test
  void aJavaWatchThatAllMembersRefuseIsServedInTheEnd() {
    now += Duration.ofMinutes(1).toNanos();
    assertThat(repeat(_ -> attempt(ClientKind.JAVA, CallKind.WATCH, true, 1)).indexOf(READMIT))
        .isEqualTo(10);
  }

  @Test
  void theLateRetryOfAJavaWriteIsServedUnlessTheClientHasAnotherEndpoint() {
    now += Duration.ofMinutes(1).toNanos();
    assertThat(repeat(_ -> attempt(ClientKind.JAVA, CallKind.WRITE, false, 1)))
        .startsWith(REJECT, READMIT, REJECT, READMIT);

    repeat(i -> attempt(ClientKind.JAVA, CallKind.READ, false, i));
    assertThat(repeat(_ -> attempt(ClientKind.JAVA, CallKind.WRITE, false, 2)))
        .startsWith(REJECT, REJECT);
  }

  @Test
  void theRetryOfARefusedCallIsServedOnTheConnectionThatReplacesADrainedOne() {
    now += Duration.ofMinutes(1).toNanos();
    assertThat(decide(go(CallKind.STREAMED_READ, false, 1))).isEqualTo(REJECT);
    policy.onDrain(now);

    Attempt.Call call =
        new Attempt.Call(
            ClientKind.GO,
            CallKind.STREAMED_READ,
            false,
            false,
            new CallOrigin(Holder.ANONYMOUS, "", Holder.ANONYMOUS),
            now,
            0);
    assertThat(decide(new Attempt(call, call.kind(), 1))).isEqualTo(READMIT);
    assertThat(decide(new Attempt(call, call.kind(), 2))).isEqualTo(REJECT);
  }

  @Test
  void aReadThatWaitedBeforeItsFirstRejectionIsNotServedForOneReturn() {
    slowDown(Sickness.DISK_STALLED);
    Attempt waiting = go(CallKind.READ, false, 1);
    Series series = Series.startingWith(waiting.call(), now);
    now += Duration.ofSeconds(1).toNanos();
    policy.onRejected(waiting, series, now);
    now += Duration.ofMillis(25).toNanos();

    assertThat(decide(go(CallKind.READ, false, 1))).isEqualTo(REJECT);
  }

  @Test
  void aStartingMemberLetsJavaCallsWait() {
    policy = new RedirectPolicy(member, now);
    assertJavaWaitsFor(Duration.ofSeconds(10));
  }

  @Test
  void javaCallsKeepWaitingIfAStartingMemberIsSickAgainAfterOneGoodCheck() {
    policy = new RedirectPolicy(member, now);
    Health starting = member.health.toBuilder().setSickness(Sickness.LEADER_UNREACHABLE).build();
    slowDown(Sickness.NONE);
    policy.tick(now);
    member.health = starting;
    assertJavaWaitsFor(Duration.ofSeconds(2));
  }

  @Test
  void javaCallsKeepWaitingWhileTheOtherMembersRestart() {
    member.health = member.health.toBuilder().setQuorumRefuses(true).build();
    policy.tick(now);
    member.health = member.health.toBuilder().setQuorumRefuses(false).build();
    assertJavaWaitsFor(Duration.ofSeconds(10));
  }

  @ParameterizedTest
  @EnumSource(names = {"READ", "STREAMED_READ", "WRITE", "LOGIN", "WATCH", "KEEP_ALIVE"})
  void goCallsLeaveAMemberWhosePeersRefuseConnections(CallKind kind) {
    member.health = member.health.toBuilder().setQuorumRefuses(true).build();
    policy.tick(now);

    assertThat(decide(go(kind, false, 1))).isIn(REJECT, REJECT_SLOWLY);
  }

  @Test
  void aStreamedReadOutlastsARestartOfTheOtherMembers() {
    slowDown(Sickness.NONE);
    policy.tick(now);
    isolate();
    member.health = member.health.toBuilder().setQuorumRefuses(true).build();
    policy.tick(now);
    Attempt read = go(CallKind.STREAMED_READ, false, 1);
    assertThat(policy.shouldHold(read.call(), now)).isTrue();
    assertThat(decide(read)).isEqualTo(REJECT);

    assertThat(decide(read)).isEqualTo(READMIT);
    assertThat(aborts(read, READMIT, Duration.ofMinutes(1), Drain.NONE)).isFalse();

    member.health = member.health.toBuilder().setQuorumRefuses(false).build();
    assertThat(decide(go(CallKind.STREAMED_READ, false, 2))).isEqualTo(SERVE);
  }

  @Test
  void aMemberThatHasJustFoundALeaderLetsJavaCallsWait() {
    now += Duration.ofMinutes(1).toNanos();
    policy.tick(now);
    member.leaderId = 1;
    assertJavaWaitsFor(Duration.ofSeconds(2));
  }

  private void assertJavaWaitsFor(Duration window) {
    Attempt write = attempt(ClientKind.JAVA, CallKind.WRITE, false, 0);
    assertThat(decide(write)).isEqualTo(SERVE);
    assertThat(decide(go(CallKind.WRITE, false, 1))).isEqualTo(REJECT_SLOWLY);
    now += window.toNanos() - 1;
    assertThat(aborts(write, SERVE, window, Drain.NONE)).isFalse();
    now++;
    assertThat(aborts(write, SERVE, window, Drain.NONE)).isTrue();
    assertThat(decide(write)).isEqualTo(REJECT);
  }
}
