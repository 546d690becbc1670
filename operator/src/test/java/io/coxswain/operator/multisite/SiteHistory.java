package io.coxswain.operator.multisite;

import io.coxswain.operator.model.ModelWire;
import io.coxswain.operator.model.ModelWire.Break;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/// A random history of maintenance and faults in three sites. An even seed has 2 + 2 + 1 members, an odd one 1 + 1 + 1.
final class SiteHistory {
  private static final int EVENTS = 25;

  private final SiteWorld world;
  private final Random random;

  private SiteHistory(SiteWorld world) {
    this.world = world;
    this.random = world.random;
  }

  /// Throws if an invariant is violated, or if the sites do not become Ready after the faults have ended.
  static Set<RarePath> run(long seed) {
    int replicas = seed % 2 == 0 ? 2 : 1;
    SiteWorld world = new SiteWorld(seed).start(replicas, replicas, 1);
    world.reached.clear();
    new SiteHistory(world).play();
    return world.reached;
  }

  private void play() {
    if (random.nextBoolean()) {
      world.site("north").edit("{site: {role: 'TieBreaker'}}");
    }
    world.sites.forEach(ModelSite::roll);
    for (int i = 0; i < EVENTS; i++) {
      if (random.nextInt(4) == 0) {
        anyPod(any(world.sites)).ifPresent(StorePod::drain);
      }
      ModelSite site = any(world.sites);
      switch (random.nextInt(10)) {
        case 0, 1, 2, 3 -> maintain(site);
        case 4, 5, 6 ->
            disturbOperator(
                world.sites.stream()
                    .filter(one -> one.hasOpenTurn() && random.nextBoolean())
                    .findFirst()
                    .orElse(site));
        case 7 -> fail(site);
        default -> repair(site);
      }
      world.run(random.nextInt(random.nextBoolean() ? 4 : 30));
    }
    for (ModelSite site : world.sites) {
      repair(site);
      site.edit("{timing: {maxElectionMillis: 5000}}");
    }
    world.settle();
  }

  private void maintain(ModelSite site) {
    switch (random.nextInt(9)) {
      case 0 -> world.sites.forEach(ModelSite::roll);
      case 1 -> site.roll();
      case 2 -> world.sites.forEach(one -> one.pods().forEach(StorePod::drain));
      case 3 -> anyPod(site).ifPresent(StorePod::drain);
      case 4 -> anyPod(site).ifPresent(pod -> pod.cordoned = true);
      case 5 ->
          anyPod(site)
              .ifPresent(
                  pod -> site.createTask("replaceMember: {member: '%s'}".formatted(pod.name)));
      case 6 -> site.edit("{replicas: %d}".formatted(random.nextInt(1, 4)));
      case 7 ->
          site.edit("{timing: {maxElectionMillis: %d}}".formatted(random.nextInt(3000, 9000)));
      default -> site.createTask("takeOwnership: {acceptDifferences: true}");
    }
  }

  private void disturbOperator(ModelSite site) {
    Break how = any(List.of(Break.values()));
    switch (random.nextInt(6)) {
      case 0 -> site.operator.stop();
      case 1 -> site.cluster.requests.wire = ModelWire.breaking(random.nextInt(8), how);
      case 2 -> site.cluster.requests.recordWire = ModelWire.breaking(random.nextInt(3), how);
      case 3 -> site.operator.delaySecondsMax = random.nextInt(1, 12);
      case 4 -> site.cluster.refusedKinds.add("PodDisruptionBudget");
      default -> site.kubernetes.startSeconds = any(List.of(1, 20, 150));
    }
  }

  private void fail(ModelSite site) {
    switch (random.nextInt(4)) {
      case 0 -> world.isolate(site);
      case 1 -> world.cut(site, any(world.sites.stream().filter(other -> other != site).toList()));
      case 2 -> anyPod(site).ifPresent(pod -> pod.crash(random.nextInt(1, 200)));
      default -> anyPod(site).filter(_ -> survivesLostVolume()).ifPresent(StorePod::loseData);
    }
  }

  /// A permanently lost quorum needs a person. One removal may be on its way.
  private boolean survivesLostVolume() {
    List<StoreMember> voters = world.store().voters();
    boolean removing =
        world.sites.stream()
            .anyMatch(site ->
                site.cluster.status.operation() != null || !site.cluster.tasks.open().isEmpty());
    return voters.size() >= (removing ? 5 : 3)
        && voters.stream().allMatch(voter -> voter.pod.isPresent());
  }

  private void repair(ModelSite site) {
    world.note("the network and " + site.name + " are repaired");
    world.network.heal();
    site.operator.start();
    site.operator.delaySecondsMax = 0;
    site.cluster.refusedKinds.clear();
    site.kubernetes.startSeconds = 3;
    site.pods().forEach(pod -> pod.cordoned = pod.draining);
  }

  private Optional<StorePod> anyPod(ModelSite site) {
    return Optional.of(site.pods()).filter(pods -> !pods.isEmpty()).map(this::any);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
