package io.coxswain.operator.multisite;

import io.coxswain.api.site.Turn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// The sites, their network and their clock.
final class SiteWorld {
  private static final int WAIT_SECONDS_MAX = 1500;

  /// `-Dcoxswain.story=N` shows more of a failed history.
  private static final int LOG_LINES = Integer.getInteger("coxswain.story", 60);

  final List<ModelSite> sites = new ArrayList<>();
  final Network network = new Network(sites);
  final Invariants invariants = new Invariants(this);
  final Set<RarePath> reached = EnumSet.noneOf(RarePath.class);

  /// The first, and one for each quorum recovery.
  final List<RaftGroup> groups = new ArrayList<>();

  final Random random;
  long now = 1000;
  private final List<String> log = new ArrayList<>();
  private long lastId = 0xa00;

  SiteWorld(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
  }

  /// Starts the sites east, west and north with so many members, and waits until they are Ready.
  SiteWorld start(int... replicas) {
    first(replicas[0]);
    settle();
    for (int i = 1; i < replicas.length; i++) {
      join(List.of("west", "north").get(i - 1), replicas[i]);
    }
    settle();
    return this;
  }

  /// A StoreCluster in the east, without `spec.site`.
  ModelSite plain(int replicas) {
    return create("east", "config", replicas);
  }

  ModelSite first(int replicas) {
    ModelSite east = plain(replicas);
    east.declareSite();
    return east;
  }

  ModelSite join(String name, int replicas) {
    return join(name, "config-" + name, replicas);
  }

  /// Applies what `kubectl coxswain add-site` prints in the oldest site.
  ModelSite join(String name, String storeCluster, int replicas) {
    ModelSite inviting = sites.getFirst();
    ModelSite site = create(name, storeCluster, replicas);
    site.declareSite();
    site.edit(
        "{site: {peerCertificateName: 'config-peers.demo.svc', join: {credentialsSecretName: 'join', endpoints: ['%s']}}}"
            .formatted(inviting.pod(0).member().url));
    site.copyJoinSecret(inviting);
    return site;
  }

  private ModelSite create(String name, String storeCluster, int replicas) {
    ModelSite site = new ModelSite(this, name, storeCluster);
    site.edit("{replicas: %d, storage: {size: '1Gi'}, tls: {}}".formatted(replicas));
    sites.add(site);
    return site;
  }

  ModelSite site(String name) {
    return sites.stream().filter(site -> site.name.equals(name)).findFirst().orElseThrow();
  }

  /// The site is gone with its operator, pods and volumes.
  void destroy(ModelSite site) {
    invariants.failure("site " + site.name + " is destroyed");
    site.kubernetes.pods.values().forEach(StorePod::stop);
    sites.remove(site);
  }

  void isolate(ModelSite site) {
    sites.stream().filter(other -> other != site).forEach(other -> cut(site, other));
  }

  void cut(ModelSite one, ModelSite other) {
    invariants.failure(one.name + " is cut off from " + other.name);
    network.cut(one, other);
  }

  RaftGroup store() {
    return groups.getLast();
  }

  Turn turn() {
    return store().coordination().getTurn();
  }

  long nextId() {
    return ++lastId;
  }

  void run(int seconds) {
    for (int i = 0; i < seconds; i++) {
      now++;
      sites.forEach(site -> site.kubernetes.tick());
      groups.forEach(RaftGroup::tick);
      invariants.checkOneCluster();
      // An operator reconciles again within a fraction of a second after a step.
      for (int round = 0; round < 3; round++) {
        List<ModelSite> order = new ArrayList<>(sites);
        Collections.shuffle(order, random);
        order.forEach(site -> site.operator.observe());
        order.forEach(site -> site.operator.act());
      }
    }
  }

  void await(String what, BooleanSupplier done) {
    long deadline = now + WAIT_SECONDS_MAX;
    while (!done.getAsBoolean()) {
      require(now < deadline, "timed out waiting until " + what);
      run(1);
    }
  }

  /// Runs until every operator has looked again, and has nothing left to do.
  void settle() {
    long since = now;
    await(
        "all sites are Ready and the turn is free",
        () ->
            sites.stream().allMatch(site -> site.isSettled(Math.max(since, lastStep())))
                && isTurnFree());
  }

  private long lastStep() {
    return sites.stream().mapToLong(site -> site.operator.lastStepAt).max().orElse(0);
  }

  private boolean isTurnFree() {
    return turn().getState() == Turn.State.ENDED
        || store().members.stream().noneMatch(member -> member.home.name.equals(turn().getSite()));
  }

  void note(String event) {
    log.add(now + " s: " + event);
  }

  void require(boolean holds, String violation) {
    if (!holds) {
      throw new AssertionError(
          "%s\n\n%s\nat %d s:\n%s"
              .formatted(
                  violation,
                  String.join("\n", log.subList(Math.max(0, log.size() - LOG_LINES), log.size())),
                  now,
                  sites.stream().map(ModelSite::toString).collect(Collectors.joining("\n"))));
    }
  }
}
