package io.coxswain.e2e;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.e2e.ResourceTrend.Unit;
import io.coxswain.operator.view.OwnContainer;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;

/// Measures what the operator, the members and the backup agent use. The local cluster's processes are visible on the host.
record ResourceSampler(KubernetesClient kubernetes, Path bucket, ResourceTrend trend) {

  /// Prints the PID, resident KiB, threads and file descriptors of a container's JVM. The connections to port 2379 are left
  /// out, because kube-apiserver's dozens move between the members.
  private static final String PROCESS =
      """
      for cgroup in $(grep -ls "$0" /proc/[0-9]*/cgroup); do
        cd "${cgroup%/*}" && [ "$(cat comm)" = java ] || continue
        clients=$(cat net/tcp* | awk '$2 ~ /:094B$/ && $4 == "01"' | wc -l)
        echo "${PWD##*/}" $(awk '/^(VmRSS|Threads):/ { print $2 }' status) $(($(ls fd | wc -l) - clients))
      done
      """;

  void sample() {
    for (Pod pod : pods(TestBed.OPERATOR_NAMESPACE)) {
      sampleContainer(pod, "operator");
    }
    for (Pod pod : pods(TestBed.NAMESPACE)) {
      if (pod.getMetadata().getName().startsWith(SoakCluster.NAME + "-")) {
        sampleContainer(pod, OwnContainer.name(pod));
      }
    }
    trend.add("bucket", Unit.DISK_MIB, mebibytes(bucket.toString()));
    TestBed.type(
            "kubectl get -o name persistentvolumes,$(kubectl api-resources --namespaced"
                + " --verbs=list -o name | grep -v ^events | paste -sd,) 2>/dev/null")
        .lines()
        .collect(groupingBy(name -> name.substring(0, name.indexOf('/')), counting()))
        .forEach((kind, count) -> trend.add(kind, Unit.OBJECTS, count));
  }

  private List<Pod> pods(String namespace) {
    return kubernetes.pods().inNamespace(namespace).list().getItems();
  }

  private void sampleContainer(Pod pod, String name) {
    for (ContainerStatus container : pod.getStatus().getContainerStatuses()) {
      if (container.getName().equals(name) && container.getState().getRunning() != null) {
        assertThat(container.getLastState().toString())
            .as("the previous container of %s", pod.getMetadata().getName())
            .doesNotContain("OOMKilled");
        sampleProcess(pod, container.getContainerID().replace("containerd://", ""));
      }
    }
  }

  /// A container that has just exited has no sample.
  private void sampleProcess(Pod pod, String container) {
    String owner = "%s (%.8s)".formatted(pod.getMetadata().getName(), container);
    for (String line : Commands.run("bash", "-c", PROCESS, container).text().lines().toList()) {
      String[] field = line.split(" ", -1);
      trend.add(owner, Unit.MEMORY_MIB, Long.parseLong(field[1]) >> 10);
      trend.add(owner, Unit.THREADS, Long.parseLong(field[2]));
      trend.add(owner, Unit.FILE_DESCRIPTORS, Long.parseLong(field[3]));
      for (VolumeMount mount : pod.getSpec().getContainers().getFirst().getVolumeMounts()) {
        if (!Boolean.TRUE.equals(mount.getReadOnly())) {
          String path = "/proc/%s/root%s".formatted(field[0], mount.getMountPath());
          trend.add(owner + " " + mount.getMountPath(), Unit.DISK_MIB, mebibytes(path));
        }
      }
    }
  }

  /// Ignores files that vanish meanwhile.
  private static long mebibytes(String directory) {
    return Long.parseLong(
        Commands.run("bash", "-c", "du -sm \"$0\" 2>/dev/null | cut -f1", directory).ok().strip());
  }
}
