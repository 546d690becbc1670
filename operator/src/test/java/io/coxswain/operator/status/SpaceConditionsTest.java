package io.coxswain.operator.status;

import static io.coxswain.operator.status.ConditionsTest.story;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.crd.v1alpha1.StoreSpecBuilder;
import io.coxswain.operator.model.ModelCluster;
import io.coxswain.operator.model.ModelWorld;
import io.coxswain.operator.storeclient.MemberReport.Disk;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The conditions of a cluster whose quota, disks or memory fill up.
class SpaceConditionsTest {
  /// Of 1Gi of storage, 409Mi are the quota.
  static Stream<Arguments> stories() {
    return Stream.of(
        story("79 %", c -> use(c, 323), "Degraded", "False", "AllMembersHealthy", "all 3"),
        story(
            "80 %",
            c -> use(c, 328),
            "Degraded",
            "True",
            "SpaceRunningOut",
            "the data uses 328Mi of the quota of 410Mi and grows by 12Mi per hour; raise"
                + " spec.storage.size"),
        story(
            "80 % of a small quota",
            c -> useOf(c, "200Mi", 170),
            "Degraded",
            "True",
            "SpaceRunningOut",
            "raise spec.store.quota to 400Mi or"),
        story(
            "80 % of the largest quota",
            c -> useOf(c, "512Mi", 420),
            "Degraded",
            "True",
            "SpaceRunningOut",
            "raise spec.storage.size to 2Gi and spec.store.quota to 1Gi or"),
        story("80 %", c -> use(c, 328), "Available", "True", "QuorumHealthy", "3 of 3"),
        story(
            "a full quota",
            c -> fill(c, 410),
            "Available",
            "False",
            "SpaceExceeded",
            "writes are rejected (NOSPACE), but reads work: the data uses 410Mi of the quota of"
                + " 410Mi; raise spec.storage.size to 2Gi and writes resume automatically, or"
                + " delete keys, compact and run: etcdctl alarm disarm"),
        story("a full quota", c -> fill(c, 410), "Degraded", "True", "SpaceExceeded", "NOSPACE"),
        story(
            "a full disk",
            c -> {
              fill(c, 100);
              c.require("config-1").disk = new Disk(true, false, 0);
            },
            "Available",
            "False",
            "SpaceExceeded",
            "the disk of config-1 is nearly full; raise spec.storage.size"),
        story(
            "keys that fill their memory",
            c -> {
              fill(c, 100);
              c.require("config-1").keysMebibytes = 100;
            },
            "Available",
            "False",
            "SpaceExceeded",
            "the keys have filled the memory that config-1 can use for them (100Mi), so a larger"
                + " disk or quota does not help; delete keys or give the members more memory"),
        story(
            "keys that nearly fill their memory",
            c -> c.members.forEach(member -> member.keysMebibytes = 80),
            "Degraded",
            "True",
            "SpaceRunningOut",
            "the keys use 80Mi of the 100Mi of memory"),
        story(
            "an alarm that was forgotten",
            c -> fill(c, 100),
            "Available",
            "False",
            "SpaceExceeded",
            "space is available again and the data uses 100Mi of the quota of 410Mi; to resume"
                + " writes, run: etcdctl alarm disarm"));
  }

  static Stream<Arguments> shortDisks() {
    return Stream.of(
        story(
            "one nearly full disk",
            c -> c.require("config-1").disk = new Disk(true, false, 300 << 20),
            "Degraded",
            "True",
            "SpaceRunningOut",
            "the disk of config-1 is nearly full and needs 300Mi more; raise spec.storage.size"),
        story(
            "one full disk",
            c -> c.require("config-1").disk = new Disk(true, true, 500 << 20),
            "Degraded",
            "True",
            "BelowQuorumMargin",
            "the disk of config-1 is full and needs 500Mi more; raise spec.storage.size"),
        story(
            "one full disk",
            c -> c.require("config-1").disk = new Disk(true, true, 500 << 20),
            "Available",
            "True",
            "QuorumHealthy",
            "2 of 3"));
  }

  private static void use(ModelCluster cluster, long mebibytes) {
    cluster.usedBytes = mebibytes << 20;
    cluster.growthBytesPerHour = Optional.of(12L << 20);
  }

  private static void fill(ModelCluster cluster, long mebibytes) {
    use(cluster, mebibytes);
    cluster.require("config-1").full = true;
  }

  private static void useOf(ModelCluster cluster, String quota, int mebibytes) {
    cluster.store = StoreSpecBuilder.builder().quota(quota).build();
    assertThat(new ModelWorld(cluster).settle()).isTrue();
    use(cluster, mebibytes);
  }

  @ParameterizedTest(name = "{0}: {2}={3}")
  @MethodSource({"stories", "shortDisks"})
  void say(
      String name,
      Consumer<ModelCluster> change,
      String type,
      String status,
      String reason,
      String message) {
    ConditionsTest.verify(name, change, type, status, reason, message);
  }
}
