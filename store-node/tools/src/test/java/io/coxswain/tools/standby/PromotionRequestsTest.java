package io.coxswain.tools.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.standby.PromotionRequest;
import io.coxswain.api.standby.PromotionRequest.State;
import io.coxswain.tools.standby.PromotionRequests.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PromotionRequestsTest {
  private final List<Runnable> started = new ArrayList<>();
  private final PromotionRequests requests =
      new PromotionRequests(
          (kind, progress) -> {
            progress.accept("First.");
            if (kind == Kind.SWITCH) {
              throw new IOException("the primary is unreachable");
            }
            progress.accept("Second.");
          },
          started::add);

  @Test
  void aRepeatedRequestRunsOnceAndKeepsItsResult() {
    requests.accept("planned");
    started.getFirst().run();
    requests.accept("planned");

    assertThat(started).hasSize(1);
    assertThat(requests.lastRequest())
        .contains(request("planned", State.FAILED, "the primary is unreachable"));
  }

  @Test
  void aForcedPromotionOvertakesASwitchoverThatHangs() {
    requests.accept("planned");
    requests.accept("force-1");
    assertThat(requests.lastRequest()).contains(request("force-1", State.RUNNING, ""));

    started.reversed().forEach(Runnable::run);
    assertThat(requests.lastRequest())
        .contains(request("force-1", State.SUCCEEDED, "First. Second."));
  }

  @Test
  void thePrefixGivesTheKind() {
    assertThat(Stream.of("switch-1", "force-1", "force-unfence-1", "fence-1").map(Kind::of))
        .containsExactly(Kind.SWITCH, Kind.FORCE, Kind.UNFENCE, Kind.FENCE);
  }

  private static PromotionRequest request(String name, State state, String message) {
    return PromotionRequest.newBuilder().setName(name).setState(state).setMessage(message).build();
  }
}
