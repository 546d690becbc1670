package io.coxswain.operator.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelViews;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.LeaderAndTerm;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.view.ClusterNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// One cluster of one member.
class LeaderWatcherTest implements LeaderWatcher.Members, LeaderWatcher.Listener {
  private final List<String> heard = new ArrayList<>();
  private final List<Consumer<LeaderAndTerm>> calls = new ArrayList<>();
  private final List<Runnable> losses = new ArrayList<>();
  private final ModelCluster cluster = ModelCluster.atRest(1);
  private final LeaderWatcher pulse = new LeaderWatcher(this, this, () -> cluster.upMillis);
  private LeaderAndTerm known;

  @Override
  public Runnable watchLeader(Endpoint member, Consumer<LeaderAndTerm> told, Runnable lost) {
    calls.add(told);
    losses.add(lost);
    return () -> heard.add("stopped");
  }

  @Override
  public void triggerReconcile(ClusterNames names) {
    heard.add("woken");
  }

  @Override
  public void onExpired(ClusterNames names) {
    heard.add("forgotten");
  }

  @BeforeEach
  void call() {
    new ModelWorld(cluster).pass();
    known = new LeaderAndTerm(cluster.term, cluster.leader.orElseThrow());
    pulse.watch(ModelViews.of(cluster));
    pulse.renewWatches();
    calls.getFirst().accept(known);
    assertThat(heard).as("what the pass has seen is no news").isEmpty();
  }

  @Test
  void anotherLeaderWakesThePass() {
    LeaderAndTerm none = new LeaderAndTerm(cluster.term + 1, new MemberId(0));
    calls.getFirst().accept(none);
    calls.getFirst().accept(none);
    assertThat(heard).containsExactly("woken");
    calls.getFirst().accept(new LeaderAndTerm(cluster.term + 1, known.leader()));
    assertThat(heard).containsExactly("woken", "woken");
  }

  @Test
  void aMemberThatIsLostIsCalledAgain() {
    pulse.renewWatches();
    assertThat(calls).hasSize(1);
    losses.getFirst().run();
    assertThat(heard).containsExactly("woken");
    pulse.renewWatches();
    losses.getLast().run();
    assertThat(heard).as("it is still lost").containsExactly("woken");
    pulse.renewWatches();
    assertThat(calls).hasSize(3);
    calls.getLast().accept(known);
    assertThat(heard).as("it is back").containsExactly("woken", "woken");
  }

  @Test
  void nobodyIsHeardOfAClusterThatIsGone() {
    cluster.upMillis += Duration.ofMinutes(11).toMillis();
    pulse.renewWatches();
    assertThat(heard).containsExactly("stopped", "forgotten");
    pulse.renewWatches();
    assertThat(calls).hasSize(1);
  }
}
