package io.coxswain.operator.model;

import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Random faults of PVCs and their storage provider. They have a random source of their own, so they leave the other faults of a seed as
/// they are.
final class ModelVolumeFaults {
  private static final int SECONDS_BETWEEN = 20;
  private static final List<String> SIZES = List.of("1Gi", "2Gi", "4Gi");

  private final Random random;
  private final ModelCluster cluster;
  private final List<Supplier<String>> faults;

  ModelVolumeFaults(long seed, ModelCluster cluster) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.cluster = cluster;
    this.faults =
        Stream.<Supplier<String>>concat(
                Stream.of(this::deleteWithSecrets),
                all().stream().filter(_ -> random.nextInt(3) == 0))
            .toList();
  }

  /// In some histories another program has a PVC with the name of a member's.
  String begin() {
    if (random.nextInt(8) > 0) {
      return "";
    }
    VolumeView foreign =
        cluster.disks.volume(
            cluster.names.pod(random.nextBoolean() ? cluster.replicas : random.nextInt(5)),
            null,
            random.nextInt(2) * (1L << 30));
    cluster.volumes.put(foreign.name(), foreign);
    cluster.adoptExisting = random.nextBoolean();
    return "another program has the PVC " + foreign.name();
  }

  /// The other program goes away, and the data fits on every volume.
  void end() {
    cluster.usedBytes = Math.min(cluster.usedBytes, 1 << 20);
    cluster.volumes.values().removeIf(VolumeView::foreign);
  }

  private List<Supplier<String>> all() {
    return List.of(this::deleteClaim, this::expand, this::recreateClaim, this::leaveSmallVolume);
  }

  /// What happens in a second, in words; empty if nothing does.
  String next() {
    return random.nextInt(SECONDS_BETWEEN) > 0
        ? ""
        : faults.get(random.nextInt(faults.size())).get();
  }

  /// Only under a pod that runs and stays, and not during a quorum recovery: otherwise no operator could keep the data.
  /// The operator does not protect a copy, whose original has the data.
  private String deleteClaim() {
    String pod = cluster.names.pod(random.nextInt(3));
    boolean stays = cluster.names.pods(cluster.setReplicas.orElse(0)).contains(pod);
    boolean serves =
        Boolean.TRUE.equals(cluster.status.bootstrapped())
            && cluster.hasQuorum()
            && cluster.status.openRecovery().isEmpty();
    if (!stays
        || !serves
        || cluster.copies.isCopy()
        || !cluster.runs(pod)
        || cluster.member(pod).filter(member -> member.started).isEmpty()
        || !cluster.disks.isWritten(pod)
        || cluster.disks.isTerminating(pod)) {
      return "";
    }
    cluster.disks.deleteByHand(pod);
    return "somebody deletes the PVC of " + pod;
  }

  /// The provider keeps its ways after the faults have ended.
  private String expand() {
    ModelResizer.Mode[] modes = ModelResizer.Mode.values();
    cluster.disks.resizer.mode = modes[random.nextInt(modes.length)];
    cluster.storage = SIZES.get(random.nextInt(SIZES.size()));
    return "storage: %s, and volumes grow %s"
        .formatted(cluster.storage, cluster.disks.resizer.mode);
  }

  /// The data outgrows the default quota of the smallest size, and one member has a volume of that size, as an earlier operator created them.
  private String leaveSmallVolume() {
    String pod = cluster.names.pod(random.nextInt(3));
    boolean grown =
        cluster
            .disks
            .of(pod)
            .filter(volume -> volume.capacityBytes() > 1L << 30 && !volume.foreign())
            .isPresent();
    if (!grown) {
      cluster.storage = SIZES.getLast();
      return "storage: " + cluster.storage;
    }
    cluster.disks.resizer.mode = ModelResizer.Mode.NEVER;
    cluster.usedBytes = 450 << 20;
    cluster.disks.resize(pod, SIZES.getFirst(), SIZES.getFirst());
    return "the data has 450Mi, and the volume of %s has %s".formatted(pod, SIZES.getFirst());
  }

  /// Somebody deletes a PVC and its pod. A quorum keeps the data, except in a copy, which starts from one PVC.
  private String recreateClaim() {
    String pod = cluster.names.pod(random.nextInt(3));
    boolean calm =
        Boolean.TRUE.equals(cluster.status.bootstrapped())
            && cluster.status.operation() == null
            && cluster.status.openRecovery().isEmpty();
    if (!calm
        || cluster.copies.isCopy()
        || cluster.replicas < 3
        || cluster.healthyVoters() < 3
        || cluster.disks.fullCopies() < cluster.voters().size()
        || cluster.disks.isAnyTerminating()
        || cluster.member(pod).isEmpty()
        || !cluster.runs(pod)) {
      return "";
    }
    cluster.disks.deleteByHand(pod);
    cluster.deletePod(pod);
    cluster.disks.release();
    return "somebody deletes the PVC and the pod of " + pod;
  }

  /// Few histories have Secrets, so each of those may see the StoreCluster deleted.
  private String deleteWithSecrets() {
    boolean calm =
        Boolean.TRUE.equals(cluster.status.bootstrapped())
            && cluster.status.operation() == null
            && cluster.disks.isAnyMarked()
            && !cluster.disks.isAnyTerminating();
    if (cluster.tls == null || !calm || random.nextInt(3) > 0) {
      return "";
    }
    cluster.adoptExisting = true;
    cluster.deleteAndApplyAgain();
    return "the StoreCluster with TLS is deleted and applied again";
  }
}
