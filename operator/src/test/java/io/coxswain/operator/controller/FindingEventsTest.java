package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.TimingStatus;
import io.coxswain.crd.v1alpha1.TimingStatusBuilder;
import io.coxswain.crd.v1alpha1.TimingStatusFindingBuilder;
import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.event.EventWriter;
import io.coxswain.operator.event.TimingEvents;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingEventsTest {
  private static final String CREATE = "create /events";
  private static final String COUNT = "patch /events";
  private static final EventWriter.Subject CLUSTER =
      new EventWriter.Subject("demo", "config", "uid");

  @Test
  void eachCulpritHasItsOwnEvents() throws IOException {
    try (RecordingApiServer server = new RecordingApiServer();
        KubernetesClient client = server.client()) {
      EventWriter events = new EventWriter(client, Clock.systemUTC());
      server.populate();
      server.refuse(COUNT, 404, "no such event");

      TimingEvents.emit(events, CLUSTER, slowDisks(), slowDisks("config-1"));
      TimingEvents.emit(events, CLUSTER, slowDisks("config-1"), slowDisks("config-1", "config-2"));
      assertThat(server.sent(CREATE).stream().map(FindingEventsTest::name))
          .as("both began in the same second")
          .hasSize(2)
          .doesNotHaveDuplicates();

      TimingEvents.emit(events, CLUSTER, slowDisks("config-1", "config-2"), slowDisks("config-2"));
      assertThat(server.sent(CREATE))
          .hasSize(3)
          .last()
          .asString()
          .contains("SlowDisk (config-1) has cleared");
    }
  }

  private static String name(String event) {
    return event.replaceAll("(?s).*\"name\":\"(config\\.[0-9a-f]+)\".*", "$1");
  }

  private static TimingStatus slowDisks(String... culprits) {
    List<TimingStatus.Finding> findings =
        Arrays.stream(culprits)
            .map(pod ->
                TimingStatusFindingBuilder.builder()
                    .reason("SlowDisk")
                    .culprit(pod)
                    .harmful(true)
                    .since("1970-01-01T00:00:00Z")
                    .message("slow")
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
