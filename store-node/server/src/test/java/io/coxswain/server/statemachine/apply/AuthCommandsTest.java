package io.coxswain.server.statemachine.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleDeleteRequest;
import io.coxswain.api.etcd.AuthRoleGetRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserChangePasswordRequest;
import io.coxswain.api.etcd.AuthUserDeleteRequest;
import io.coxswain.api.etcd.AuthUserGetRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.server.statemachine.auth.AuthReads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Users and roles come in through the log and stay. What is refused, and in which order, is compared with a running etcd
/// (`EtcdOracleIT`).
class AuthCommandsTest {
  private static final int NAME_BYTES = 1 << 20;

  @TempDir private Path directory;
  private StateWorld world;

  @BeforeEach
  void open() throws IOException {
    world = new StateWorld(directory);
  }

  @AfterEach
  void close() throws IOException {
    world.close();
  }

  @Test
  void usersAndRolesSurviveARestart() throws IOException {
    addUser("ann");
    addRole("reader");
    addRole("writer");
    grantRole("ann", "writer");
    grantRole("ann", "reader");
    grantRange("reader", "b", "c");
    grantRange("reader", "a", "");
    long revision = auth().revision();
    world.restart();
    assertThat(revision).isEqualTo(8);
    assertThat(auth().revision()).isEqualTo(revision);
    assertThat(rolesOf("ann")).containsExactly("reader", "writer");
    assertThat(auth().role(AuthRoleGetRequest.newBuilder().setRole("reader").build()).getPermList())
        .extracting(permission -> permission.getKey().toStringUtf8())
        .containsExactly("a", "b");
    addUser("bob");
    assertThat(auth().users().getUsersList()).containsExactly("ann", "bob");
  }

  @Test
  void aRoleThatIsDeletedIsTakenFromEverybody() throws IOException {
    addUser("ann");
    addUser("bob");
    addRole("reader");
    grantRole("ann", "reader");
    grantRole("bob", "reader");
    grantRole("bob", "root");
    world.done(
        request -> request.setAuthRoleDelete(AuthRoleDeleteRequest.newBuilder().setRole("reader")));
    world.restart();
    assertThat(rolesOf("ann")).isEmpty();
    assertThat(rolesOf("bob")).containsExactly("root");
    assertThat(auth().roles().getRolesList()).isEmpty();
  }

  @Test
  void aHashThatIsNoneIsRefusedAndEndsNobody() {
    addUser("ann");
    long revision = auth().revision();
    assertThat(
            world.refused(request ->
                request.setAuthUserChangePassword(
                    AuthUserChangePasswordRequest.newBuilder()
                        .setName("ann")
                        .setHashedPassword("%"))))
        .isEqualTo(WireError.INVALID_AUTH_MGMT);
    assertThat(auth().revision()).isEqualTo(revision);
  }

  /// They are held in memory, so a client may not add them without end; and deleting is the way out.
  @Test
  void thereIsRoomForSoManyAndForMoreWhenOthersHaveGone() throws IOException {
    int added = 0;
    while (addLarge(added) == null) {
      added++;
    }
    assertThat(added).isEqualTo(3);
    assertThat(addLarge(added)).isEqualTo(WireError.NO_SPACE);
    world.restart();
    assertThat(addLarge(added)).isEqualTo(WireError.NO_SPACE);
    world.done(request ->
        request.setAuthUserDelete(AuthUserDeleteRequest.newBuilder().setName(largeName(0))));
    assertThat(addLarge(added)).isNull();
  }

  private @Nullable WireError addLarge(int number) {
    Outcome outcome =
        world.apply(request ->
            request.setAuthUserAdd(AuthUserAddRequest.newBuilder().setName(largeName(number))));
    return outcome instanceof Outcome.Refused refused ? refused.error() : null;
  }

  private static String largeName(int number) {
    return number + "x".repeat(NAME_BYTES);
  }

  private AuthReads auth() {
    return world.state().auth();
  }

  private List<String> rolesOf(String user) {
    return auth().user(AuthUserGetRequest.newBuilder().setName(user).build()).getRolesList();
  }

  private void addUser(String name) {
    world.done(request -> request.setAuthUserAdd(AuthUserAddRequest.newBuilder().setName(name)));
  }

  private void addRole(String name) {
    world.done(request -> request.setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName(name)));
  }

  private void grantRole(String user, String role) {
    world.done(request ->
        request.setAuthUserGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role)));
  }

  private void grantRange(String role, String key, String rangeEnd) {
    world.done(request ->
        request.setAuthRoleGrantPermission(
            AuthRoleGrantPermissionRequest.newBuilder()
                .setName(role)
                .setPerm(
                    Permission.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setRangeEnd(ByteString.copyFromUtf8(rangeEnd)))));
  }
}
