package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.crd.v1alpha1.TimingStatusBuilder;
import io.coxswain.crd.v1alpha1.TimingStatusFindingBuilder;
import io.coxswain.operator.event.EventWriter;
import io.coxswain.operator.event.TimingEvents;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FindingEventsTest {
  private static final EventWriter.Subject CLUSTER =
      new EventWriter.Subject("demo", "config", "uid");

  private final List<Event> written = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void membersThatAreAffectedOneByOneShareAnEvent(boolean harmful) {
    emitChanges(
        slowDisks(harmful),
        slowDisks(harmful, 1),
        slowDisks(harmful, 3, 1, 2),
        slowDisks(harmful, 1, 2, 3));

    assertThat(written)
        .extracting(Event::getMessage)
        .containsExactly(
            "disk 1 is slow", "affects config-1, config-2, config-3; for example, disk 3 is slow");
    assertThat(name(written.getLast())).isNotNull().isEqualTo(name(written.getFirst()));
    assertThat(written).extracting(Event::getType).containsOnly(harmful ? "Warning" : "Normal");
  }

  @Test
  void aFindingEndsWithItsLastMember() {
    emitChanges(slowDisks(true, 1, 2, 3), slowDisks(true, 2, 3), slowDisks(true));

    assertThat(written)
        .extracting(Event::getMessage)
        .singleElement()
        .asString()
        .contains("SlowDisk (config-2, config-3) has cleared");
  }

  @Test
  void aFindingThatBecomesHarmfulOrReturnsGetsANewEvent() {
    emitChanges(
        slowDisks(false),
        slowDisks(false, 1),
        slowDisks(true, 1),
        slowDisks(true),
        slowDisks(true, 2));

    assertThat(written)
        .extracting(Event::getReason)
        .containsExactly("SlowDisk", "SlowDisk", "FindingEnded", "SlowDisk");
    assertThat(written).extracting(FindingEventsTest::name).doesNotHaveDuplicates();
  }

  private void emitChanges(TimingStatus... statuses) {
    EventWriter events = new EventWriter(written::add, Clock.systemUTC());
    for (int i = 1; i < statuses.length; i++) {
      TimingEvents.emit(events, CLUSTER, statuses[i - 1], statuses[i]);
    }
  }

  private static String name(Event event) {
    return event.getMetadata().getName();
  }

  /// The disk of member N has been slow since second N.
  private static TimingStatus slowDisks(boolean harmful, Integer... members) {
    List<TimingStatus.Finding> findings =
        Arrays.stream(members)
            .map(member ->
                TimingStatusFindingBuilder.builder()
                    .reason("SlowDisk")
                    .culprit("config-" + member)
                    .harmful(harmful)
                    .since("1970-01-01T00:00:0%dZ".formatted(member))
                    .message("disk %d is slow".formatted(member))
                    .build())
            .toList();
    return TimingStatusBuilder.builder()
        .epoch(1)
        .heartbeatMillis(100)
        .electionMillis(1000)
        .findings(findings)
        .build();
  }
}
