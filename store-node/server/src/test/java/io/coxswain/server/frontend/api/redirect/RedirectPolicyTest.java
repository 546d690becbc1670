package io.coxswain.server.frontend.api.redirect;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.frontend.api.FakeMember;
import io.coxswain.server.frontend.api.redirect.RedirectPolicy.Verdict;
import io.coxswain.server.limits.memory.CallOrigin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RedirectPolicyTest {
  private static final Verdict REJECT = new Verdict.Reject(RedirectPolicy.DELAY);
  private static final Verdict SERVE = new Verdict.Serve(false);
  private static final Verdict READMIT = new Verdict.Serve(true);

  private final FakeMember member = new FakeMember();
  private final RedirectPolicy policy = new RedirectPolicy(member, 0);
  private long now;

  @BeforeEach
  void isolate() {
    member.leaderId = 0;
    member.health = Health.newBuilder().setSickness(Sickness.ISOLATED).build();
  }

  private static Attempt go(CallKind kind, boolean requiresLeader, int request) {
    return new Attempt(ClientKind.GO, kind, requiresLeader, "client", request, 0);
  }

  /// Five attempts a second, for 4 s.
  private List<Verdict> repeat(IntFunction<Attempt> attempt) {
    List<Verdict> verdicts = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      now += Duration.ofMillis(200).toNanos();
      verdicts.add(policy.decideNewCall(attempt.apply(i), now));
    }
    return verdicts;
  }

  @Test
  void aWatchThatKeepsComingBackIsServedButManyDifferentOnesAreNot() {
    assertThat(repeat(i -> go(CallKind.WATCH, true, i))).containsOnly(REJECT);
    assertThat(repeat(_ -> go(CallKind.WATCH, true, -1))).startsWith(REJECT).endsWith(READMIT);
  }

  @Test
  void onlyAWriteThatRequiresALeaderLearnsOfALostQuorum() {
    assertThat(repeat(_ -> go(CallKind.WRITE, false, 1))).containsOnly(REJECT);
    assertThat(repeat(_ -> go(CallKind.WRITE, true, 1))).containsOnlyOnce(READMIT);
  }

  @Test
  void aLoginReportsALostQuorumOnlyForAWatchThatWasEndedHere() {
    assertThat(repeat(_ -> go(CallKind.LOGIN, true, 1))).containsOnly(REJECT);
    policy.onRejected(go(CallKind.WATCH, true, 0), false, now);
    assertThat(repeat(_ -> go(CallKind.LOGIN, true, 1))).endsWith(new Verdict.NoLeader());
    assertThat(repeat(_ -> go(CallKind.LOGIN, false, 1))).containsOnly(REJECT);
  }

  @Test
  void anApplicationThatPollsIsNotSlowedDown() {
    assertThat(repeat(_ -> go(CallKind.READ, false, 1))).containsOnly(REJECT);
  }

  @Test
  void theHundredAttemptsOfAReadLastMoreThanAMinute() {
    Attempt read = new Attempt(ClientKind.GO, CallKind.READ, false, "client", 1, 1234);
    for (int i = 0; i < 100; i++) {
      now += ((Verdict.Reject) policy.decideNewCall(read, now)).delay().plusMillis(25).toNanos();
    }
    assertThat(Duration.ofNanos(now)).isGreaterThan(Duration.ofMinutes(1));
  }

  @Test
  void ofTheCallsThatRequireALeaderOnlyWatchesAreRedirectedWhenTheOthersRefuse() {
    member.health = member.health.toBuilder().setQuorumRefuses(true).build();
    assertThat(policy.decideNewCall(go(CallKind.WATCH, true, 1), now)).isEqualTo(REJECT);
    assertThat(policy.decideNewCall(go(CallKind.WRITE, true, 1), now)).isEqualTo(SERVE);
    assertThat(policy.decideNewCall(go(CallKind.WRITE, false, 1), now)).isEqualTo(REJECT);
  }

  @Test
  void aMemberThatReachesTheLeaderRenewsLeasesUntilARenewalHangs() {
    assertThat(policy.decideNewCall(go(CallKind.KEEP_ALIVE, true, 0), now)).isEqualTo(REJECT);
    member.leaderId = 1;
    member.health = Health.newBuilder().setSickness(Sickness.DISK_STALLED).build();
    var call =
        new Attempt.Call(ClientKind.GO, CallKind.KEEP_ALIVE, true, CallOrigin.INTERNAL, null);

    assertThat(policy.decideNewCall(call.toAttempt(null, now), now)).isEqualTo(SERVE);
    assertThat(policy.shouldAbortCall(call, call.kind(), false, Duration.ZERO, true, now))
        .isFalse();
    assertThat(policy.shouldAbortCall(call, call.kind(), false, Duration.ofSeconds(1), false, now))
        .isTrue();
  }

  @Test
  void aJavaWatchThatAllMembersRefuseIsServedInTheEnd() {
    assertThat(repeat(_ -> new Attempt(ClientKind.JAVA, CallKind.WATCH, true, "client", 1, 0)))
        .startsWith(new Verdict.Reject(Duration.ZERO))
        .endsWith(READMIT);
  }

  @Test
  void anEqualJavaReadIsARetryUntilOneHasGoneElsewhere() {
    Attempt read = new Attempt(ClientKind.JAVA, CallKind.READ, false, "client", 1, 0);
    for (int i = 0; i < 3; i++) {
      now += Duration.ofSeconds(1).toNanos();
      policy.onRejected(read, true, now);
      assertThat(policy.decideNewCall(read, now)).isEqualTo(READMIT);
    }

    policy.onRejected(read, true, now);
    now += Duration.ofSeconds(1).toNanos();
    policy.onRejected(read, true, now);
    assertThat(policy.decideNewCall(read, now)).isInstanceOf(Verdict.Reject.class);
  }

  @Test
  void aStartingMemberLetsJavaCallsWait() {
    assertJavaWaitsFor(new RedirectPolicy(member, now), Duration.ofSeconds(10));
  }

  @Test
  void javaCallsKeepWaitingWhileTheOtherMembersRestart() {
    member.health = member.health.toBuilder().setQuorumRefuses(true).build();
    policy.tick(now);
    member.health = member.health.toBuilder().setQuorumRefuses(false).build();
    assertJavaWaitsFor(policy, Duration.ofSeconds(10));
  }

  @Test
  void aMemberThatHasJustFoundALeaderLetsJavaCallsWait() {
    policy.tick(now);
    member.leaderId = 1;
    assertJavaWaitsFor(policy, Duration.ofSeconds(2));
  }

  private void assertJavaWaitsFor(RedirectPolicy tested, Duration window) {
    var call = new Attempt.Call(ClientKind.JAVA, CallKind.WRITE, false, CallOrigin.INTERNAL, null);
    assertThat(tested.decideNewCall(call.toAttempt(null, now), now)).isEqualTo(SERVE);
    assertThat(tested.decideNewCall(go(CallKind.WRITE, false, 1), now)).isEqualTo(REJECT);
    now += window.toNanos() - 1;
    assertThat(tested.shouldAbortCall(call, call.kind(), false, window, false, now)).isFalse();
    now++;
    assertThat(tested.shouldAbortCall(call, call.kind(), false, window, false, now)).isTrue();
    assertThat(tested.decideNewCall(call.toAttempt(null, now), now))
        .isInstanceOf(Verdict.Reject.class);
  }
}
