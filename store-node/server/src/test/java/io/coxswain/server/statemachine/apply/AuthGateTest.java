package io.coxswain.server.statemachine.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthDisableRequest;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.AuthUserRevokeRoleRequest;
import io.coxswain.api.etcd.InternalAuthenticateRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.PutRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Users are judged when their requests are applied, whatever was in force when those were proposed.
class AuthGateTest {
  @TempDir private Path directory;
  private StateWorld world;

  @BeforeEach
  void open() throws IOException {
    world = new StateWorld(directory);
    world.grant(7, 600);
    world.done(request -> request.setAuthUserAdd(AuthUserAddRequest.newBuilder().setName("root")));
    world.done(request -> request.setAuthUserAdd(AuthUserAddRequest.newBuilder().setName("ann")));
    world.done(request -> request.setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName("a")));
    world.done(request ->
        request.setAuthRoleGrantPermission(
            AuthRoleGrantPermissionRequest.newBuilder()
                .setName("a")
                .setPerm(
                    Permission.newBuilder()
                        .setPermType(Permission.Type.READWRITE)
                        .setKey(ByteString.copyFromUtf8("a")))));
    grantRole("ann", "a");
    grantRole("root", "root");
    world.done(request -> request.setAuthEnable(AuthEnableRequest.getDefaultInstance()));
  }

  @AfterEach
  void close() throws IOException {
    world.close();
  }

  @Test
  void aWriteCountsIfItsUserMay() throws IOException {
    world.done(by("ann", put("a")));
    assertThat(world.refused(by("ann", put("b")))).isEqualTo(WireError.PERMISSION_DENIED);
    assertThat(world.refused(put("a"))).isEqualTo(WireError.USER_EMPTY);
    world.restart();
    assertThat(world.refused(put("a"))).isEqualTo(WireError.USER_EMPTY);
    world.done(by("ann", put("a")));
  }

  /// Else a user who was deleted and made anew, or has lost his password to a thief, would leave writes behind.
  @Test
  void aWriteThatWasProposedBeforeUsersChangedIsToBeJudgedAnew() {
    long before = world.state().auth().revision();
    world.done(
        by(
            "root",
            request ->
                request.setAuthUserRevokeRole(
                    AuthUserRevokeRoleRequest.newBuilder().setName("ann").setRole("a"))));
    assertThat(world.refused(by("ann", before, put("a")))).isEqualTo(WireError.AUTH_OLD_REVISION);
    assertThat(world.refused(by("root", before, put("a")))).isEqualTo(WireError.AUTH_OLD_REVISION);
    assertThat(world.refused(by("ann", put("a")))).isEqualTo(WireError.PERMISSION_DENIED);
  }

  /// A login whose password was compared before it was changed gives no token.
  @Test
  void aLoginFromBeforeAChangeIsRefused() {
    long before = world.state().auth().revision();
    world.done(
        by(
            "root",
            request -> request.setAuthUserAdd(AuthUserAddRequest.newBuilder().setName("bob"))));
    UnaryOperator<InternalRaftRequest.Builder> login =
        request ->
            request.setAuthenticate(
                InternalAuthenticateRequest.newBuilder().setName("ann").setSimpleToken("abc"));
    assertThat(world.refused(by("ann", before, login))).isEqualTo(WireError.AUTH_OLD_REVISION);
    world.done(by("ann", login));
  }

  /// Leases end, history is compacted and alarms are raised without any user.
  @Test
  void aMemberMayDoWhatItHasTo() {
    UnaryOperator<InternalRaftRequest.Builder> revocation =
        request -> request.setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(7));
    assertThat(world.refused(revocation)).isEqualTo(WireError.USER_EMPTY);
    world.done(request -> {
      request.getHeaderBuilder().setCoxswainOwn(true);
      return revocation.apply(request);
    });
  }

  @Test
  void onceItIsOffNobodyIsAsked() throws IOException {
    assertThat(
            world.refused(
                request -> request.setAuthDisable(AuthDisableRequest.getDefaultInstance())))
        .isEqualTo(WireError.USER_EMPTY);
    world.done(
        by("root", request -> request.setAuthDisable(AuthDisableRequest.getDefaultInstance())));
    world.done(put("b"));
    world.restart();
    world.done(put("b"));
  }

  private void grantRole(String user, String role) {
    world.done(request ->
        request.setAuthUserGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role)));
  }

  private static UnaryOperator<InternalRaftRequest.Builder> put(String key) {
    return request -> request.setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)));
  }

  private UnaryOperator<InternalRaftRequest.Builder> by(
      String user, UnaryOperator<InternalRaftRequest.Builder> request) {
    return by(user, world.state().auth().revision(), request);
  }

  private static UnaryOperator<InternalRaftRequest.Builder> by(
      String user, long revision, UnaryOperator<InternalRaftRequest.Builder> request) {
    return builder -> {
      builder.getHeaderBuilder().setUsername(user).setAuthRevision(revision);
      return request.apply(builder);
    };
  }
}
