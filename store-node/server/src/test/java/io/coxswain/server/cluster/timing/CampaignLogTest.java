package io.coxswain.server.cluster.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.telemetry.Campaign;
import io.coxswain.raft.Input;
import io.coxswain.raft.MemberId;
import io.coxswain.raft.Message;
import io.coxswain.raft.Ready;
import io.coxswain.raft.RoleKind;
import io.coxswain.raft.Timing;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CampaignLogTest {
  private static final long SECOND = 1_000_000_000L;

  @ParameterizedTest
  @CsvSource({
    "beat, 0, SILENT",
    "beat, 2, OWN_PAUSE",
    "beat gone, 2, KILLED",
    "gone beat, 0, SILENT",
    "order beat, 0, HAND_OVER"
  })
  void theTriggerIsWhatWasKnownWhenTheCampaignBegan(
      String heard, long pauseSeconds, Campaign.Trigger trigger) {
    Map<String, Input> inputs =
        Map.of(
            "beat",
                new Input.Receive(
                    new Message.Heartbeat(
                        1, 2, 2, 1, 1, new Timing(1, SECOND / 10, SECOND, SECOND), 1)),
            "gone", new Input.PeerGone(1),
            "order", new Input.Receive(new Message.TimeoutNow(1, 2, 2)));
    CampaignLog log = new CampaignLog((_, _) -> pauseSeconds * SECOND);
    log.onRoleChange(new Ready.RoleChange(RoleKind.FOLLOWER, 2, 1), 0);

    Stream.of(heard.split(" ", -1)).map(inputs::get).forEach(input -> log.onInput(input, SECOND));
    log.onRoleChange(new Ready.RoleChange(RoleKind.CANDIDATE, 3, MemberId.NONE), 3 * SECOND);
    log.onRoleChange(new Ready.RoleChange(RoleKind.LEADER, 3, 2), 3 * SECOND);

    assertThat(log.campaigns(3 * SECOND)).extracting(Campaign::getTrigger).containsExactly(trigger);
  }
}
