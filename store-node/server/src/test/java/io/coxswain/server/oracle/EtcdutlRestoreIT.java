package io.coxswain.server.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.api.admin.Tenant;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.HarnessFailure;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.Poller;
import io.coxswain.harness.ProcessCluster;
import io.coxswain.harness.Programs;
import io.coxswain.harness.RealEtcd;
import io.coxswain.harness.SingleMember;
import io.coxswain.harness.StoreProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Members start from the output of `etcdutl snapshot restore`, as in the runbooks of Kubernetes.
@Timeout(600)
class EtcdutlRestoreIT {
  private static final List<String> NAMES = List.of("a", "b", "c");

  @TempDir static Path source;
  @TempDir Path directory;

  @BeforeAll
  static void saveSnapshots() throws Exception {
    try (SingleMember etcd = RealEtcd.start(source)) {
      // bbolt keeps a small bucket inside its parent's page, which is read differently.
      etcdctl(etcd.clientUrl(), "put", "~large", "x".repeat(20_000));
      for (String value : List.of("older", "newer")) {
        etcdctl(etcd.clientUrl(), "put", "key", value);
        etcdctl(etcd.clientUrl(), "snapshot", "save", source.resolve(value).toString());
      }
    }
  }

  private static void etcdctl(String endpoint, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(RealEtcd.program().resolveSibling("etcdctl").toString());
    command.addAll(List.of("--command-timeout=1m", "--endpoints=" + endpoint));
    command.addAll(List.of(arguments));
    var _ = Programs.run(command.toArray(String[]::new));
  }

  private static void restore(String snapshot, Path data, String... flags) throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of("restore", source.resolve(snapshot).toString(), "--data-dir=" + data));
    arguments.addAll(List.of(flags));
    RealEtcd.etcdutl(arguments);
  }

  private static void restore(String snapshot, ProcessCluster cluster, String name)
      throws Exception {
    restore(
        snapshot,
        cluster.member(name).data(),
        "--name=" + name,
        "--initial-cluster=" + cluster.listOf(NAMES),
        "--initial-advertise-peer-urls=" + cluster.peerUrl(name));
  }

  @Test
  void membersOfOneSnapshotFormAClusterThatOneOfAnotherCannotJoin() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, NAMES, List.of())) {
      restore("newer", cluster, "a");
      restore("newer", cluster, "b");
      restore("older", cluster, "c");
      cluster.member("a").start();
      cluster.member("b").start();
      cluster.member("a").awaitLeader();
      assertThat(cluster.member("a").put("after", "restore")).isEqualTo(5);

      MemberProcess other = cluster.member("c");
      other.start();
      assertThat(other.awaitExit()).isNotZero();
      assertThat(other.log()).contains("DATA_REVERTED");

      // Runbooks replace only `member`, so the remains of the first conversion are still there.
      Path fresh = directory.resolve("fresh");
      Files.move(other.data(), fresh);
      restore("newer", cluster, "c");
      Files.move(fresh.resolve("replaced"), other.data().resolve("replaced"));
      other.start();
      other.reconnect();
      other.awaitLeader();
      assertThat(other.pairs("a", "z")).isEqualTo(Map.of("key", "newer", "after", "restore"));
      assertThat(other.data().resolve("replaced/etcd-2/member/snap/db")).exists();
    }
  }

  /// Without flags, `etcdutl` names the member `default` and gives it a URL on localhost, which a single member never calls.
  @Test
  void aRestoreWithoutFlagsSurvivesACrashDuringTheSwapAndLocksEtcdOut() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      MemberProcess member = cluster.member("a");
      Path data = member.data();
      restore("newer", data, "--bump-revision=1000", "--mark-compacted");
      cluster.start();
      assertThat(member.put("after", "restore")).isEqualTo(1005);
      member.kill();

      Files.delete(data.resolve("replaced/etcd-1/taken"));
      Files.createFile(data.resolve("proxy"));
      Files.move(data.resolve("member"), data.resolve("staged/etcd-1/member"));
      requireEtcdExits(data, "proxy");
      member.start();
      member.reconnect();
      member.awaitLeader();
      assertThat(member.pairs("a", "z")).isEqualTo(Map.of("key", "newer", "after", "restore"));
      member.stop();

      requireEtcdExits(data, "member/snap");
    }
  }

  @Test
  void tenantsAreDroppedWithAWarningWhoseRemedyKeepsThem() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, List.of("a"), List.of())) {
      MemberProcess member = cluster.member("a");
      cluster.start();
      Tenant shop =
          Tenant.newBuilder().setName("shop").addPrefixes(ByteString.copyFromUtf8("shop/")).build();
      member.await(
          "the feature level for tenants",
          () -> {
            var _ = member.admin().putTenant(PutTenantRequest.newBuilder().setTenant(shop).build());
            return true;
          });
      Path snapshot = source.resolve("tenants");
      etcdctl(member.clientUrl(), "snapshot", "save", snapshot.toString());

      member.kill();
      member.wipe();
      restore("tenants", member.data());
      assertThat(tenantsAfterStart(member)).isEmpty();
      assertThat(member.log()).contains("dropped the tenants", ": shop", "coxswain-store restore");

      member.kill();
      member.wipe();
      assertThat(member.restore(snapshot)).isZero();
      assertThat(tenantsAfterStart(member)).containsExactly("shop");
    }
  }

  private static List<String> tenantsAfterStart(MemberProcess member) throws Exception {
    member.start();
    member.reconnect();
    member.awaitLeader();
    return member
        .admin()
        .listTenants(ListTenantsRequest.getDefaultInstance())
        .getTenantsList()
        .stream()
        .map(status -> status.getTenant().getName())
        .toList();
  }

  private void requireEtcdExits(Path data, String cause) {
    assertThatThrownBy(() -> RealEtcd.start(directory, "--data-dir=" + data).close())
        .isInstanceOf(HarnessFailure.class)
        .hasMessageContainingAll("exited", cause);
  }

  @Test
  void aDirectoryThatEtcdUsesIsLeftAlone() throws Exception {
    try (ProcessCluster cluster = new ProcessCluster(directory, NAMES, List.of());
        StoreProcess etcd =
            new StoreProcess(
                "etcd",
                directory.resolve("etcd.log"),
                List.of(
                    "--data-dir=" + cluster.member("a").data(),
                    "--listen-peer-urls=" + FreePorts.url(),
                    "--listen-client-urls=" + FreePorts.url(),
                    "--advertise-client-urls=" + FreePorts.url()))) {
      MemberProcess member = cluster.member("a");
      restore("newer", cluster, "a");
      etcd.useProgram(List.of(RealEtcd.program().toString()));
      etcd.start();
      new Poller(List.of(etcd))
          .until("etcd to wait for a quorum", () -> etcd.log().contains("starting etcd server"));
      member.start();
      assertThat(member.awaitExit()).isNotZero();
      assertThat(member.logTail()).contains("DATA_DIR_IN_USE");
      assertThat(member.data().resolve("member/snap/db")).exists();
    }
  }
}
