package io.coxswain.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.LeadershipSpec;
import io.coxswain.crd.v1alpha1.PodSpec;
import io.coxswain.crd.v1alpha1.PodSpecBuilder;
import io.coxswain.crd.v1alpha1.ReplacementStatus;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.operator.decision.Decision;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelMember;
import io.coxswain.operator.model.ModelWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three members on nodes `a1`, `b1` and `c1` of the zones `a`, `b` and `c`, with disks of their own; `b2` and `b3` are free.
class PlacesTest {
  private static final int FIVE_MINUTES = 300;

  private final ModelCluster cluster = ModelCluster.applied(3);
  private final ModelWorld world = new ModelWorld(cluster);

  @BeforeEach
  void settle() {
    List.of("a1", "b1", "c1").forEach(this::add);
    assertThat(world.settle()).isTrue();
    List.of("b2", "b3").forEach(this::add);
    cluster.advance(10_000);
  }

  private void add(String node) {
    cluster.nodes.put(node, node.substring(0, 1), false, false);
  }

  @AfterEach
  void nothingWasDoneThatMustNeverBeDone() {
    assertThat(world.acts.crimes()).isEmpty();
    assertThat(world.acts.litter()).isEmpty();
  }

  private List<String> acts(int passes) {
    return world.run(passes).stream().map(Decision::text).toList();
  }

  private ModelMember leader() {
    return cluster.member(cluster.leader.orElseThrow()).orElseThrow();
  }

  private String podOn(String node) {
    return cluster.names.pods(3).stream()
        .filter(pod -> cluster.nodes.of(pod).orElseThrow().equals(node))
        .findFirst()
        .orElseThrow();
  }

  private void letLead(String pod) {
    cluster.leader = Optional.of(cluster.require(pod).id);
    cluster.term++;
  }

  @Test
  void theLeaderLeavesACordonedNode() {
    letLead(podOn("a1"));
    cluster.nodes.put("a1", "a", true, false);
    assertThat(acts(20))
        .singleElement()
        .asString()
        .endsWith("the node of %s is cordoned or being drained".formatted(podOn("a1")));
  }

  @Test
  void itStaysWhereAllNodesAreCordoned() {
    List.of("a1", "b1", "c1").forEach(node -> cluster.nodes.put(node, "a", true, false));
    assertThat(acts(20)).isEmpty();
  }

  @Test
  void theLeaderGoesWhereItIsWanted() {
    letLead(podOn("a1"));
    cluster.leadership = new LeadershipSpec(List.of("b", "c"), List.of("b1"));
    assertThat(acts(20)).hasSize(1);
    assertThat(leader().pod).isEqualTo(podOn("c1"));
  }

  @Test
  void aMemberIsReplacedWhoseNodeWasDeleted() {
    String lost = podOn("a1");
    cluster.nodes.remove("a1");
    assertThat(acts(FIVE_MINUTES - 20)).as("it may come back").isEmpty();
    assertThat(acts(60)).isNotEmpty();
    assertThat(cluster.voters()).hasSize(3).allMatch(member -> member.up);
    assertThat(cluster.status.lastReplacement())
        .extracting(ReplacementStatus::member, ReplacementStatus::code)
        .containsExactly(lost, "NODE_GONE");
  }

  @Test
  void aMemberIsReplacedAtOnceWhoseNodeIsOutOfService() {
    cluster.nodes.put("a1", "a", false, true);
    assertThat(acts(60)).isNotEmpty();
    assertThat(cluster.voters()).hasSize(3).allMatch(member -> member.up);
  }

  @Test
  void aMemberWaitsForItsNodeThatComesBack() {
    cluster.nodes.remove("a1");
    acts(FIVE_MINUTES - 20);
    add("a1");
    assertThat(acts(FIVE_MINUTES)).isEmpty();
    assertThat(cluster.voters()).hasSize(3).allMatch(member -> member.up);
  }

  @Test
  void membersMoveToWhereTheirVolumesCannotFollow() {
    List<Integer> voters = new ArrayList<>();
    cluster.pod = onlyIn("b");
    for (int i = 0; i < FIVE_MINUTES; i++) {
      acts(1);
      voters.add(cluster.voters().size());
    }
    assertThat(cluster.nodes.zones()).containsExactly("b");
    assertThat(new TreeSet<>(voters)).as("full copies at any time").containsExactly(3, 4);
    assertThat(voters.getLast()).isEqualTo(3);
  }

  @Test
  void theyStayWhereNoNodeWouldTakeThem() {
    cluster.pod = onlyIn("z");
    acts(FIVE_MINUTES);
    assertThat(cluster.voters()).hasSize(3).filteredOn(member -> member.up).hasSizeGreaterThan(1);
    assertThat(cluster.status.lastReplacement()).isNull();
  }

  @Test
  void oneThatWasEvictedBeforeItsTurnIsReplaced() {
    cluster.pod = onlyIn("b");
    acts(2);
    String evicted = podOn("c1");
    cluster.pods.remove(evicted);
    cluster.podReady.remove(evicted);
    acts(3 * FIVE_MINUTES);
    assertThat(cluster.nodes.zones()).containsExactly("b");
    assertThat(cluster.voters()).hasSize(3).allMatch(member -> member.up);
    assertThat(Objects.requireNonNull(cluster.status.lastReplacement()).code())
        .isEqualTo("NODE_EXCLUDED");
  }

  private static PodSpec onlyIn(String zone) {
    return PodSpecBuilder.builder()
        .nodeSelector(Map.of("topology.kubernetes.io/zone", zone))
        .build();
  }

  @ParameterizedTest(name = "by a StoreTask: {0}")
  @ValueSource(booleans = {false, true})
  void leadershipDoesNotReturnToThePreferredMemberWhileItsRestartIsHeldUp(boolean byTask) {
    String preferred = podOn("a1");
    cluster.leadership = new LeadershipSpec(List.of("a"), null);
    letLead(preferred);
    cluster.refuses = step -> step.key().equals("EvictPod " + preferred);
    if (byTask) {
      cluster.tasks.ask("restart", StoreTaskSpec.restart("config", null));
    } else {
      cluster.restart = Optional.of("now");
    }
    assertThat(acts(FIVE_MINUTES)).filteredOn(act -> act.startsWith("transferring")).hasSize(1);

    cluster.refuses = _ -> false;
    acts(FIVE_MINUTES);
    assertThat(leader().pod).isEqualTo(preferred);
  }
}
