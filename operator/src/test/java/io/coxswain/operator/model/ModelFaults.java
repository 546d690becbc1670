package io.coxswain.operator.model;

import io.coxswain.crd.v1alpha1.AuthSpec;
import io.coxswain.crd.v1alpha1.ImageSpecBuilder;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.TlsSpec;
import io.coxswain.crd.v1alpha1.TlsSpecBuilder;
import io.coxswain.crd.v1alpha1.UpdateSpec;
import io.coxswain.crd.v1alpha1.UpdateSpecBuilder;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.view.VolumeView;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// What happens to a [ModelCluster] from outside, drawn by chance: crashes, damaged volumes, edits of the spec, refusals, meddling hands.
/// Each history has some of them only, and its own pace: where all come at once, nothing that the operator begins gets far.
final class ModelFaults {
  private static final String BROKEN_IMAGE = "coxswain/store-node:typo";

  /// Histories begin at midnight and last minutes.
  private static final String CLOSED_WINDOW = "12:00-13:00";

  private static final int[] SIZES = {1, 3, 5, 7};
  private static final List<String> OBJECTS =
      List.of("PodDisruptionBudget", "Service", "ServiceAccount", "ConfigMap");
  private static final List<Class<?>> REFUSABLE =
      List.of(
          Step.CreateStatefulSet.class,
          Step.ResizeStatefulSet.class,
          Step.AddLearner.class,
          Step.Promote.class,
          Step.RemoveMember.class,
          Step.MoveLeader.class,
          Step.SetTiming.class,
          Step.SetTimingPolicy.class,
          Step.UpdateTemplate.class,
          Step.EvictPod.class,
          Step.DeleteVolume.class);

  /// From a fault every second to one every so many.
  private static final int SECONDS_BETWEEN_MAX = 16;

  private final Random random;
  private final ModelCluster cluster;
  private final int secondsBetween;
  private final List<Supplier<String>> faults;

  private List<Supplier<String>> all() {
    return List.of(
        this::crash,
        this::crash,
        this::comeBack,
        this::scaleByHand,
        this::doubtTheLeader,
        this::pause,
        this::removeByHand,
        this::refuseSteps,
        this::refuseObjects,
        this::restart,
        this::changeImage,
        this::damage,
        this::deleteByMistake,
        this::changeStorage,
        this::fillNodes,
        this::crashForEver,
        this::burst,
        this::breakLink,
        this::ask,
        this::keepFromRestarting);
  }

  /// @param tls whether TLS comes and goes
  ModelFaults(Random random, ModelCluster cluster, boolean tls) {
    this.random = random;
    this.cluster = cluster;
    this.secondsBetween = 1 + random.nextInt(SECONDS_BETWEEN_MAX);
    this.faults =
        Stream.concat(
                Stream.<Supplier<String>>concat(
                    Stream.of(this::resize, this::comeBack),
                    tls ? Stream.of(this::changeTls, this::changeAuth) : Stream.empty()),
                all().stream().filter(_ -> random.nextBoolean()))
            .toList();
  }

  /// What happens in a second, in words; empty: nothing.
  String next() {
    return random.nextInt(secondsBetween) == 0
        ? faults.get(random.nextInt(faults.size())).get()
        : "";
  }

  /// Nothing is refused, and the spec can work.
  void end() {
    cluster.replicas = cluster.replicas == 0 ? 3 : cluster.replicas;
    cluster.paused = false;
    cluster.members.forEach(member -> member.cannotDial.clear());
    cluster.leaderConfirmed = true;
    cluster.refuses = _ -> false;
    cluster.refusedKinds.clear();
    cluster.image = null;
    cluster.update = null;
    cluster.adoptExisting = true;
    cluster.unschedulable.clear();
    cluster.crashing.clear();
    cluster.storageClass =
        ModelCluster.NO_SUCH_CLASS.equals(cluster.storageClass) ? null : cluster.storageClass;
  }

  private String resize() {
    cluster.replicas = random.nextInt(8) == 0 ? 0 : SIZES[random.nextInt(SIZES.length)];
    return "spec.replicas=" + cluster.replicas;
  }

  /// In the steps that the API server takes.
  private String changeTls() {
    boolean both = cluster.tls != null && cluster.tls.plaintextAllowed();
    cluster.auth = null;
    cluster.tls =
        both
            ? random.nextBoolean() ? null : TlsSpec.STANDARD
            : TlsSpecBuilder.builder().allowPlaintext(true).build();
    return "spec.tls=" + cluster.tls;
  }

  private String changeAuth() {
    cluster.auth =
        cluster.tls == null || random.nextInt(4) == 0
            ? null
            : new AuthSpec(
                random.nextBoolean(),
                ModelUsers.LIMITED.stream().filter(_ -> random.nextBoolean()).toList());
    return "spec.auth=" + cluster.auth;
  }

  private Optional<ModelMember> anyMember() {
    List<ModelMember> members = cluster.members;
    return members.isEmpty()
        ? Optional.empty()
        : Optional.of(members.get(random.nextInt(members.size())));
  }

  private String crash() {
    Optional<ModelMember> victim = anyMember();
    victim.ifPresent(member -> member.up = false);
    return victim.map(member -> member.pod + " goes down").orElse("");
  }

  private String comeBack() {
    Optional<ModelMember> back = anyMember();
    back.ifPresent(member -> member.up = true);
    return back.map(member -> member.pod + " comes back").orElse("");
  }

  /// A DNS cache has the old address of a pod, until the next such fault.
  private String breakLink() {
    cluster.members.forEach(member -> member.cannotDial.clear());
    Optional<ModelMember> from = anyMember().filter(_ -> random.nextBoolean());
    from.ifPresent(member -> member.cannotDial.add(anyMember().orElseThrow().pod));
    return from.map(member -> member.pod + " cannot dial " + member.cannotDial)
        .orElse("all links work");
  }

  /// More is written than followers can take at once.
  private String burst() {
    cluster.lastIndex += random.nextInt(20_000);
    return "the log grows to " + cluster.lastIndex;
  }

  /// A new pod finds no node; those there are keep theirs.
  private String fillNodes() {
    cluster.unschedulable.clear();
    if (random.nextBoolean()) {
      cluster.names.pods(SIZES[SIZES.length - 1]).stream()
          .filter(pod -> !cluster.pods.containsKey(pod))
          .findFirst()
          .ifPresent(cluster.unschedulable::add);
    }
    return "no node has room for " + cluster.unschedulable;
  }

  /// For want of memory, say: its data is as it was.
  private String crashForEver() {
    cluster.crashing.clear();
    if (random.nextBoolean()) {
      anyMember().ifPresent(member -> cluster.crashing.add(member.pod));
    }
    return "containers that end again and again: " + cluster.crashing;
  }

  private String keepFromRestarting() {
    List<UpdateSpec> ways =
        Arrays.asList(
            null,
            UpdateSpecBuilder.builder().type(UpdateSpec.Type.ON_DELETE).build(),
            UpdateSpecBuilder.builder().windows(List.of(CLOSED_WINDOW)).build());
    cluster.update = ways.get(random.nextInt(ways.size()));
    return "update: " + cluster.update;
  }

  private String scaleByHand() {
    if (cluster.disks.isAnyTerminating()) {
      return "";
    }
    cluster.setReplicas = cluster.setReplicas.map(_ -> random.nextInt(8));
    cluster.setVersion++;
    return "somebody scales the StatefulSet to " + cluster.setReplicas;
  }

  private String doubtTheLeader() {
    cluster.leaderConfirmed = !cluster.leaderConfirmed;
    return "the leader's reads are confirmed: " + cluster.leaderConfirmed;
  }

  private String pause() {
    cluster.paused = random.nextInt(4) == 0;
    return "paused=" + cluster.paused;
  }

  /// `etcdctl member remove`. Not of one that has only just joined, for nothing tells yet whose its volume is.
  private String removeByHand() {
    if (cluster.voters().size() <= 3 || cluster.healthyVoters() != cluster.voters().size()) {
      return "";
    }
    ModelMember victim = anyMember().orElseThrow();
    boolean known =
        Optional.ofNullable(cluster.volumes.get(cluster.names.volume(victim.pod)))
            .flatMap(VolumeView::memberId)
            .equals(Optional.of(victim.id.toString()));
    if (!known) {
      return "";
    }
    cluster.removeByHand(victim.pod);
    return "somebody removes " + victim.pod;
  }

  private String refuseSteps() {
    Class<?> refused = REFUSABLE.get(random.nextInt(REFUSABLE.size()));
    boolean still = random.nextBoolean();
    cluster.refuses = step -> still && refused.isInstance(step);
    return still ? refused.getSimpleName() + " is refused from now on" : "nothing is refused";
  }

  private String refuseObjects() {
    cluster.refusedKinds.clear();
    if (random.nextBoolean()) {
      cluster.refusedKinds.add(OBJECTS.get(random.nextInt(OBJECTS.size())));
    }
    return "refused objects: " + cluster.refusedKinds;
  }

  private String restart() {
    cluster.restart = Optional.of("" + random.nextInt(3));
    return "a restart is asked for: " + cluster.restart;
  }

  private String changeImage() {
    cluster.brokenImages.add(BROKEN_IMAGE);
    cluster.image = random.nextInt(3) == 0 ? ImageSpecBuilder.builder().tag("typo").build() : null;
    return "image: " + cluster.image;
  }

  /// Never before the cluster has formed, and never of so many members that no quorum has the data.
  private String damage() {
    List<ModelMember> voters = cluster.voters();
    long lost = voters.stream().filter(member -> cluster.lost.isDamaged(member.pod)).count();
    boolean born = Boolean.TRUE.equals(cluster.status.bootstrapped());
    if (!born || 2 * (lost + 1) >= voters.size()) {
      return "";
    }
    String victim = voters.get(random.nextInt(voters.size())).pod;
    cluster.lost.damage(victim);
    return "the volume of %s is damaged".formatted(victim);
  }

  /// Not amid a change: what it was about is forgotten with the status, and that is told of elsewhere.
  private String deleteByMistake() {
    boolean born = Boolean.TRUE.equals(cluster.status.bootstrapped());
    if (!born
        || cluster.status.operation() != null
        || random.nextInt(4) > 0
        || cluster.disks.isAnyTerminating()) {
      return "";
    }
    cluster.adoptExisting = random.nextInt(4) > 0;
    if (random.nextBoolean()) {
      cluster.deleteAloneAndApplyAgain();
      return "the StoreCluster alone is deleted, and applied again";
    }
    cluster.deleteAndApplyAgain();
    return "the StoreCluster is deleted and applied again";
  }

  /// Also for what can't be, or not in time.
  private String ask() {
    String pod = cluster.names.pod(random.nextInt(5));
    boolean named = random.nextBoolean();
    int seconds = 10 + random.nextInt(60);
    StoreTaskSpec spec =
        switch (random.nextInt(4)) {
          case 0 ->
              StoreTaskSpec.moveLeader("config", named ? pod : null).withDeadlineSeconds(seconds);
          case 1 ->
              StoreTaskSpec.restart("config", named ? List.of(pod) : null)
                  .withDeadlineSeconds(3 * seconds);
          case 2 ->
              StoreTaskSpec.recoverQuorum("config", named ? pod : null, null)
                  .withDeadlineSeconds(6 * seconds);
          default -> StoreTaskSpec.replaceMember("config", pod).withDeadlineSeconds(3 * seconds);
        };
    cluster.tasks.ask("task-at-" + cluster.upMillis, spec);
    return "StoreTask: " + spec.act();
  }

  private String changeStorage() {
    cluster.disks.expandable = random.nextBoolean();
    cluster.storage = random.nextBoolean() ? "1Gi" : "2Gi";
    cluster.storageClass =
        Arrays.asList("fast", null, ModelCluster.NO_SUCH_CLASS).get(random.nextInt(3));
    return "storage: %s of class %s, which can grow: %s"
        .formatted(cluster.storage, cluster.storageClass, cluster.disks.expandable);
  }
}
