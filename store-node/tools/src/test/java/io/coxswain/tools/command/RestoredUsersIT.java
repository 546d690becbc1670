package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.ExportAuthRequest;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.etcd.AuthDisableRequest;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthRoleRevokePermissionRequest;
import io.coxswain.api.etcd.AuthStatusRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserChangePasswordRequest;
import io.coxswain.api.etcd.AuthUserDeleteRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.AuthUserRevokeRoleRequest;
import io.coxswain.client.Connection;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A restore in place with `--users-from`, of a cluster whose users were made with etcd's API.
@Timeout(300)
class RestoredUsersIT {
  private static final String PASSWORD = "first";
  private static final ByteString KEY = ByteString.copyFromUtf8("key");

  private final Path directory;
  @AutoClose private final ProcessCluster cluster;
  private final MemberProcess member;

  RestoredUsersIT(@TempDir Path directory) {
    this.directory = directory;
    this.cluster = new ProcessCluster(directory, List.of("a"), List.of("--bcrypt-cost=4"));
    this.member = cluster.member("a");
  }

  @BeforeEach
  void backUp() throws Exception {
    cluster.start();
    List.of("root", "kept", "rotated", "deleted", "demoted", "narrowed").forEach(this::addReader);
    var _ = member.auth().authEnable(AuthEnableRequest.getDefaultInstance());
    Files.writeString(directory.resolve("username"), "root");
    Files.writeString(directory.resolve("password"), PASSWORD);
    member.logIn("root", PASSWORD);
    member.put("key", "before");
    try (OutputStream file = Files.newOutputStream(directory.resolve("snapshot.db"))) {
      Connection.saveSnapshot(member.maintenance().getChannel(), file);
    }
    member.put("key", "after");
  }

  @Test
  void accessIsThatOfTheRunningCluster() throws Exception {
    addReader("added");
    var auth = member.auth();
    var _ =
        auth.userChangePassword(
            AuthUserChangePasswordRequest.newBuilder()
                .setName("rotated")
                .setPassword("second")
                .build());
    var _ = auth.userDelete(AuthUserDeleteRequest.newBuilder().setName("deleted").build());
    var _ =
        auth.userRevokeRole(
            AuthUserRevokeRoleRequest.newBuilder().setName("demoted").setRole("demoted").build());
    var _ =
        auth.roleRevokePermission(
            AuthRoleRevokePermissionRequest.newBuilder().setRole("narrowed").setKey(KEY).build());
    long revision = auth.authStatus(AuthStatusRequest.getDefaultInstance()).getAuthRevision();

    stage("lock", "a")
        .succeedsWith("running cluster at auth revision %d, authentication on".formatted(revision));
    swap();

    member.await("to serve", () -> !read("kept", PASSWORD).isEmpty());
    assertThat(read("kept", PASSWORD)).containsEntry("key", "before");
    assertThatThrownBy(() -> member.admin().exportAuth(ExportAuthRequest.getDefaultInstance()))
        .hasMessageContaining("permission denied");
    assertThat(read("root", PASSWORD)).containsEntry("key", "before");
    assertThat(read("added", PASSWORD)).containsEntry("key", "before");
    assertThat(read("rotated", "second")).containsEntry("key", "before");
    assertThatThrownBy(() -> read("rotated", PASSWORD))
        .hasMessageContaining("authentication failed");
    assertThatThrownBy(() -> read("deleted", PASSWORD))
        .hasMessageContaining("authentication failed");
    assertThatThrownBy(() -> read("demoted", PASSWORD)).hasMessageContaining("permission denied");
    assertThatThrownBy(() -> read("narrowed", PASSWORD)).hasMessageContaining("permission denied");
  }

  @Test
  void aBackupWithAuthenticationIsRestoredIntoAClusterThatHasDisabledIt() throws Exception {
    var _ = member.auth().authDisable(AuthDisableRequest.getDefaultInstance());

    stage("keep-if-off", "a").succeedsWith("authentication off");
    swap();

    member.awaitLeader();
    assertThat(member.pairs("key", "")).containsEntry("key", "before");
    assertThatThrownBy(() -> member.logIn("root", PASSWORD)).hasMessageContaining("not enabled");
  }

  @Test
  void theFlagUsersAppliesIfTheClusterDoesNotRespond() throws Exception {
    stage("lock", "a", "b").failsWith("--users-from needs an --initial-cluster of one member");
    member.stop();

    stage("keep-if-off", "a").failsWith("restore.usersFromBackup");
    CommandRunner.Run locked = stage("lock", "a");
    locked.succeedsWith("Warning: cannot read the users of the running cluster");
    locked.succeedsWith("kept [kept]");
  }

  private CommandRunner.Run stage(String users, String... members) throws Exception {
    String others = members.length > 1 ? ",b=http://127.0.0.1:1" : "";
    return new CommandRunner(directory)
        .run(
            List.of(
                "backup",
                "restore",
                "--storage=" + directory,
                "--file=snapshot.db",
                "--scratch=" + directory,
                "--users-from=" + member.clientUrl(),
                "--credentials=" + directory,
                "--",
                "--users=" + users,
                "--stage=one",
                "--data-dir=" + member.data(),
                "--name=a",
                "--initial-cluster=" + cluster.listOf(List.of("a")) + others,
                "--initial-cluster-token=one"));
  }

  private void swap() throws Exception {
    member.stop();
    member.start("--take-staged=one");
  }

  private Map<String, String> read(String user, String password) {
    member.logIn(user, password);
    return member.pairs("key", "");
  }

  /// Adds a user with a role of the same name, which may read the key.
  private void addReader(String name) {
    var auth = member.auth();
    Permission.Builder read = Permission.newBuilder().setPermType(Permission.Type.READ).setKey(KEY);
    var _ = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
    var _ =
        auth.roleGrantPermission(
            AuthRoleGrantPermissionRequest.newBuilder().setName(name).setPerm(read).build());
    var _ =
        auth.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(PASSWORD).build());
    var _ =
        auth.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
  }
}
