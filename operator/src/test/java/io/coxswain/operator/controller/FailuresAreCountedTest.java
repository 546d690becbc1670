package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.apiserver.RecordingApiServer;
import io.coxswain.operator.event.EventWriter;
import io.coxswain.operator.event.Reason;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Clock;
import org.junit.jupiter.api.Test;

/// Whatever fails for days leaves one Event that counts, and not one each time.
class FailuresAreCountedTest {
  private static final String CREATE = "create /events";
  private static final String COUNT = "patch /events";

  @Test
  void oneFailureIsOneEvent() throws IOException {
    try (RecordingApiServer server = new RecordingApiServer();
        KubernetesClient client = server.client()) {
      EventWriter events = new EventWriter(client, Clock.systemUTC());
      server.populate();
      server.refuse(COUNT, 404, "no such event");
      fail(events, "SetTiming", 1);
      server.allow(COUNT);
      fail(events, "SetTiming", 2);
      fail(events, "SetTiming", 3);
      assertThat(server.sent(CREATE)).hasSize(1);
      assertThat(server.sent(COUNT)).last().asString().contains("\"count\":3");

      server.refuse(COUNT, 404, "no such event");
      fail(events, "GrowVolume", 1);
      assertThat(server.sent(CREATE)).as("another failure is another Event").hasSize(2);
    }
  }

  private static void fail(EventWriter events, String what, int times) {
    EventWriter.Subject cluster = new EventWriter.Subject("demo", "config", "uid");
    events.emitWarning(cluster, Reason.ACT_FAILED, "refused", what, times);
  }
}
