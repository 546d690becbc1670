package io.coxswain.operator.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.view.NodeView;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodBlockersTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:01:00Z");

  @Test
  void thePodsThatCannotRunAreNamedWithTheWordsOfWhoeverHindersThem() {
    assertThat(
            PodBlockers.reasonsByPod(
                List.of(
                    unschedulable("config-0", "2026-01-01T00:00:00Z"),
                    unschedulable("config-1", "2026-01-01T00:00:58Z"),
                    waiting("config-2", "ImagePullBackOff", "no such image"),
                    waiting("config-3", "ContainerCreating", ""),
                    on("n1", "config-7"),
                    on("n2", "config-8")),
                Map.of("n1", node("n1", true), "n2", node("n2", false)),
                List.of(
                    refusal("config-2", "an older refusal of a pod that exists by now"),
                    refusal("config-4", "exceeded quota"),
                    claimRefusal("config-6", "exceeded quota: disks"),
                    refusal("config-5", "a quota that was raised since", "2025-12-31T23:40:00Z")),
                NOW))
        .isEqualTo(
            Map.of(
                "config-0", "the pod is unschedulable: 0/3 nodes are available",
                "config-2", "ImagePullBackOff: no such image",
                "config-4", "exceeded quota",
                "config-6", "exceeded quota: disks",
                "config-8",
                    "its node n2 is unreachable; if the node is permanently lost, run kubectl"
                        + " delete node n2"));
  }

  private static Pod on(String node, String name) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .endMetadata()
        .withNewSpec()
        .withNodeName(node)
        .endSpec()
        .build();
  }

  private static NodeView node(String name, boolean answers) {
    return new NodeView(name, Map.of(), false, false, answers);
  }

  private static Pod unschedulable(String name, String since) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .endMetadata()
        .withNewStatus()
        .addNewCondition()
        .withType("PodScheduled")
        .withStatus("False")
        .withReason("Unschedulable")
        .withMessage("0/3 nodes are available")
        .withLastTransitionTime(since)
        .endCondition()
        .endStatus()
        .build();
  }

  private static Pod waiting(String name, String reason, String message) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .endMetadata()
        .withNewStatus()
        .addNewContainerStatus()
        .withName("store")
        .withNewState()
        .withNewWaiting()
        .withReason(reason)
        .withMessage(message)
        .endWaiting()
        .endState()
        .endContainerStatus()
        .endStatus()
        .build();
  }

  private static Event claimRefusal(String pod, String why) {
    return new EventBuilder()
        .withMessage(
            "Create Claim data-%s Pod %s in StatefulSet config failed error: %s"
                .formatted(pod, pod, why))
        .build();
  }

  private static Event refusal(String pod, String why) {
    return refusal(pod, why, "2026-01-01T00:00:30Z");
  }

  private static Event refusal(String pod, String why, String last) {
    return new EventBuilder()
        .withLastTimestamp(last)
        .withMessage("Create Pod %s in StatefulSet config failed error: %s".formatted(pod, why))
        .build();
  }
}
