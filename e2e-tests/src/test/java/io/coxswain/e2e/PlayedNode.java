package io.coxswain.e2e;

import io.coxswain.operator.view.ClusterNames;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/// A kubelet and a volume plugin that only say that everything runs, for more pods than any machine has room for.
final class PlayedNode implements AutoCloseable {
  static final String NAME = "played";

  private final KubernetesClient kubernetes;
  private final String namespace;
  private final Function<Pod, String> addressOf;
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final Thread beats;
  private final List<SharedIndexInformer<?>> watches;

  /// @param addressOf gives a pod its address
  PlayedNode(KubernetesClient kubernetes, String namespace, Function<Pod, String> addressOf) {
    this.kubernetes = kubernetes;
    this.namespace = namespace;
    this.addressOf = addressOf;
    kubernetes
        .resource(
            new StorageClassBuilder()
                .withNewMetadata()
                .withName(NAME)
                .endMetadata()
                .withProvisioner("kubernetes.io/no-provisioner")
                .withReclaimPolicy("Delete")
                .withVolumeBindingMode("Immediate")
                .build())
        .serverSideApply();
    register();
    beats = Thread.startVirtualThread(this::beat);
    watches =
        List.of(
            kubernetes.pods().inNamespace(namespace).inform(each(this::run)),
            kubernetes.persistentVolumeClaims().inNamespace(namespace).inform(each(this::bind)));
  }

  private void register() {
    Map<String, Quantity> room =
        Map.of(
            "cpu", new Quantity("100000"),
            "memory", new Quantity("100Ti"),
            "pods", new Quantity("100000"));
    kubernetes
        .resource(
            new NodeBuilder()
                .withNewMetadata()
                .withName(NAME)
                .addToLabels("kubernetes.io/hostname", NAME)
                .endMetadata()
                .withNewSpec()
                .addNewTaint()
                .withKey(NAME)
                .withEffect("NoSchedule")
                .endTaint()
                .endSpec()
                .build())
        .serverSideApply();
    kubernetes
        .nodes()
        .withName(NAME)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            kubernetes
                .getKubernetesSerialization()
                .asJson(
                    new NodeBuilder()
                        .withNewStatus()
                        .withCapacity(room)
                        .withAllocatable(room)
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .withLastHeartbeatTime(Instant.now().toString())
                        .endCondition()
                        .endStatus()
                        .build()));
  }

  private void beat() {
    while (!Thread.interrupted()) {
      renewLease();
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(5));
    }
  }

  private void renewLease() {
    kubernetes
        .resource(
            new LeaseBuilder()
                .withNewMetadata()
                .withNamespace("kube-node-lease")
                .withName(NAME)
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(NAME)
                .withLeaseDurationSeconds(40)
                .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                .endSpec()
                .build())
        .forceConflicts()
        .serverSideApply();
  }

  private <T> ResourceEventHandler<T> each(Consumer<T> work) {
    return new ResourceEventHandler<>() {
      @Override
      public void onAdd(T object) {
        workers.execute(() -> work.accept(object));
      }

      @Override
      public void onUpdate(T before, T object) {
        onAdd(object);
      }

      @Override
      public void onDelete(T object, boolean unknown) {}
    };
  }

  private void run(Pod pod) {
    if (!NAME.equals(pod.getSpec().getNodeName())) {
      return;
    }
    var resource = kubernetes.pods().inNamespace(namespace).withName(pod.getMetadata().getName());
    if (pod.getMetadata().getDeletionTimestamp() != null) {
      resource.withGracePeriod(0).delete();
    } else if (pod.getStatus().getPodIP() == null) {
      resource
          .subresource("status")
          .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), running(addressOf.apply(pod)));
    }
  }

  private static String running(String address) {
    return """
    {"status": {"phase": "Running", "podIP": "%1$s", "podIPs": [{"ip": "%1$s"}],
      "conditions": [{"type": "Ready", "status": "True"}, {"type": "ContainersReady", "status": "True"},
        {"type": "Initialized", "status": "True"}, {"type": "PodScheduled", "status": "True"}],
      "containerStatuses": [{"name": "store", "ready": true, "started": true, "restartCount": 0, "image": "played",
        "imageID": "", "state": {"running": {"startedAt": "%2$s"}}}]}}
    """
        .formatted(address, Instant.now().toString());
  }

  private void bind(PersistentVolumeClaim claim) {
    if (claim.getSpec().getVolumeName() != null) {
      return;
    }
    String name = claim.getMetadata().getName();
    kubernetes
        .resource(
            new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(NAME + "-" + name)
                .endMetadata()
                .withNewSpec()
                .withStorageClassName(NAME)
                .withCapacity(claim.getSpec().getResources().getRequests())
                .withAccessModes(claim.getSpec().getAccessModes())
                .withPersistentVolumeReclaimPolicy("Retain")
                .withNewClaimRef()
                .withNamespace(namespace)
                .withName(name)
                .endClaimRef()
                .withNewHostPath()
                .withPath("/nowhere")
                .endHostPath()
                .endSpec()
                .build())
        .serverSideApply();
  }

  /// The pods of a cluster are meant for this node.
  static String spec(int replicas) {
    return """
    replicas: %1$d
    storage: {size: 1Gi, storageClassName: %2$s}
    pod:
      nodeSelector: {kubernetes.io/hostname: %2$s}
      tolerations: [{key: %2$s, operator: Exists}]
    """
        .formatted(replicas, NAME);
  }

  @Override
  public void close() {
    watches.forEach(SharedIndexInformer::close);
    workers.shutdownNow();
    kubernetes.persistentVolumes().list().getItems().stream()
        .filter(volume -> volume.getMetadata().getName().startsWith(NAME + "-"))
        .forEach(volume -> kubernetes.resource(volume).delete());
    kubernetes.storage().v1().storageClasses().withName(NAME).delete();
    // The node goes last, because the deletion of its pods slows every other request.
    beats.interrupt();
    kubernetes.nodes().withName(NAME).delete();
  }

  /// The cluster that a pod belongs to.
  static ClusterNames clusterOf(Pod pod) {
    return new ClusterNames(
        pod.getMetadata().getNamespace(),
        Objects.requireNonNull(pod.getMetadata().getLabels().get(ClusterNames.CLUSTER_LABEL)));
  }
}
