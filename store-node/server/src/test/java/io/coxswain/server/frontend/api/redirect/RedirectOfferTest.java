package io.coxswain.server.frontend.api.redirect;

import static io.coxswain.server.frontend.api.redirect.CallKind.READ;
import static io.coxswain.server.frontend.api.redirect.CallKind.STREAMED_READ;
import static io.coxswain.server.frontend.api.redirect.CallKind.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Health;
import io.coxswain.api.telemetry.Health.Sickness;
import io.coxswain.server.frontend.api.redirect.ModelClient.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// No client does worse with the redirect than without it, and one with a healthy endpoint does better.
class RedirectOfferTest {
  private static final Duration FAULT = Duration.ofSeconds(15);
  private static final Health SLOW =
      Health.newBuilder().setSickness(Sickness.DISK_STALLED).setLeaderWorks(true).build();
  private static final Health HUNG = SLOW.toBuilder().setStalled(true).build();

  record Load(int perSecond, long timeout, boolean equalRequests) {
    ModelClient on(Health health, int sickEndpoints, int endpoints) {
      ModelClient model = new ModelClient(health, sickEndpoints, endpoints);
      model.timeout = timeout;
      model.equalRequests = equalRequests;
      return model;
    }
  }

  static List<Load> loads() {
    List<Load> loads = new ArrayList<>();
    for (int perSecond : List.of(2, 10, 100)) {
      for (long timeout : List.of(0, 300, 1000, 10_000)) {
        loads.add(new Load(perSecond, timeout, false));
        loads.add(new Load(perSecond, timeout, true));
      }
    }
    return loads;
  }

  /// The loads in which a member can tell a retry from a new request.
  static List<Load> distinctLoads() {
    return loads().stream().filter(load -> !load.equalRequests() || load.timeout() > 0).toList();
  }

  @ParameterizedTest
  @MethodSource("loads")
  void aSlowMemberServesItsOnlyClientSoonAndRemembersIt(Load load) {
    ModelClient model = load.on(SLOW, 1, 1);
    model.sendAtRate(load.perSecond(), FAULT, READ, WRITE);

    assertThat(model.requests)
        .filteredOn(request ->
            request.outcome != Outcome.SERVED_BY_SICK
                || request.latency > (load.timeout() == 300 ? 150 : 500))
        .isEmpty();
    assertThat(model.rejections).isLessThan(20 + 3 * load.perSecond());
  }

  @ParameterizedTest
  @MethodSource("loads")
  void aClientWhoseEndpointsAreAllSlowIsServed(Load load) {
    for (int endpoints : List.of(2, 3, 5)) {
      ModelClient model = load.on(SLOW, endpoints, endpoints);
      model.sendAtRate(load.perSecond(), FAULT, READ, WRITE);

      // A call can bounce between the members for all of a very short deadline.
      assertThat(model.count(Outcome.FAILED))
          .isLessThanOrEqualTo(load.timeout() == 300 ? model.requests.size() / 50 : 0);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1, 10000", "50, 0", "50, 10000"})
  void aDistantClientIsServedToo(int perSecond, long timeout) {
    ModelClient model = new Load(perSecond, timeout, false).on(SLOW, 1, 1);
    model.roundTrip = 400;
    model.sendAtRate(perSecond, FAULT, READ, WRITE);

    assertThat(model.count(Outcome.FAILED)).isZero();
  }

  @ParameterizedTest
  @MethodSource("distinctLoads")
  void returnsByChanceDoNotKeepAClientOnASlowMember(Load load) {
    for (int endpoints : List.of(2, 3, 5)) {
      ModelClient model = load.on(SLOW, 1, endpoints);
      model.sendAtRate(load.perSecond(), FAULT, READ, WRITE);

      assertThat(model.count(Outcome.SERVED_BY_HEALTHY))
          .as("requests that a healthy one of %d endpoints has served", endpoints)
          .isGreaterThanOrEqualTo(model.requests.size() * 98L / 100);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 3000", "200, 0", "200, 3000", "30, 3000"})
  void anApplicationThatPollsAHungMemberIsNotSlowedDown(long pause, long timeout) {
    ModelClient model = new Load(0, timeout, true).on(HUNG, 1, 3);
    model.poll(500, pause, READ);

    assertThat(model.requests)
        .allMatch(request -> request.outcome == Outcome.SERVED_BY_HEALTHY && request.latency < 50);
  }

  @Test
  void anApplicationThatPollsAtThePaceOfRetriesIsSlowedDownOnlyForAWhile() {
    ModelClient model = new Load(0, 0, true).on(HUNG, 1, 3);
    model.poll(500, 15, READ);

    assertThat(model.count(Outcome.SERVED_BY_HEALTHY)).isEqualTo(500);
    assertThat(model.requests.subList(0, 30)).allMatch(request -> request.latency < 50);
    assertThat(model.requests.subList(210, 500)).allMatch(request -> request.latency < 50);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1, 600000", "3, 0", "3, 600000", "5, 0", "5, 600000"})
  void theAttemptsOnStalledMembersOutlastWhatEtcdWouldWaitFor(int endpoints, long timeout) {
    ModelClient model = new Load(0, timeout, false).on(HUNG, endpoints, endpoints);
    model.poll(1, 0, READ);
    model.poll(1, 0, WRITE);

    assertThat(model.requests.getFirst().latency)
        .as("a read")
        .isGreaterThan(endpoints == 1 ? 60_000 : 15_000);
    assertThat(model.requests.getLast().latency).as("a write").isGreaterThan(7000);
  }

  @ParameterizedTest
  @MethodSource("loads")
  void theOnlyRetryOfACallIsServed(Load load) {
    for (Health health : List.of(SLOW, HUNG)) {
      ModelClient java = load.on(health, 1, 1);
      java.client = ClientKind.JAVA;
      java.sendAtRate(load.perSecond(), FAULT, READ, WRITE);
      ModelClient go = load.on(health, 1, 1);
      go.sendAtRate(load.perSecond(), FAULT, STREAMED_READ);

      assertThat(java.count(Outcome.FAILED)).isZero();
      assertThat(go.count(Outcome.FAILED)).isZero();
    }
  }

  @ParameterizedTest
  @MethodSource("distinctLoads")
  void aCallWithOneRetryMostlyReachesAHealthyMemberAndIsNeverRejectedTwice(Load load) {
    ModelClient model = load.on(HUNG, 1, 3);
    model.sendAtRate(load.perSecond(), FAULT, STREAMED_READ);

    assertThat(model.count(Outcome.FAILED)).isZero();
    assertThat(model.count(Outcome.SERVED_BY_SICK)).isLessThan(model.requests.size() / 5);
  }

  @Test
  void aMemberDoesNotRefuseWhatAnotherSickMemberMayHaveRefused() {
    ModelClient model = new Load(10, 3000, false).on(SLOW.toBuilder().addSickIds(7).build(), 2, 3);
    model.client = ClientKind.JAVA;
    model.sendAtRate(10, FAULT, READ, WRITE);

    assertThat(model.count(Outcome.FAILED)).isZero();
  }
}
