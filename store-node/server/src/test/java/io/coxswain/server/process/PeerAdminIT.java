package io.coxswain.server.process;

import static io.coxswain.server.process.SiteMember.https;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.AddLearner;
import io.coxswain.api.admin.AdminGrpc.AdminBlockingStub;
import io.coxswain.api.admin.ChangeMembershipRequest;
import io.coxswain.api.admin.DescribeAuthRequest;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.admin.Promote;
import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.api.admin.RaiseFeatureLevelRequest;
import io.coxswain.api.admin.ReadCoordinationRequest;
import io.coxswain.api.admin.UpdateCoordinationRequest;
import io.coxswain.api.admin.UpdatePeerUrls;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.Relay;
import io.grpc.InsecureChannelCredentials;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The calls with which an operator manages real members of other sites through their peer ports.
@Timeout(600)
class PeerAdminIT {
  private static final ReadCoordinationRequest READ = ReadCoordinationRequest.getDefaultInstance();

  @TempDir Path directory;
  private SiteMember east;
  private SiteMember north;
  private AdminBlockingStub atEast;

  /// The first peer URL of the east.
  private Relay gateway;

  @BeforeEach
  void startTheFirstSite() throws Exception {
    east = new SiteMember(directory, "east");
    north = new SiteMember(directory, "north");
    gateway = Relay.to(east.peerPort);
    east.process.addFlag("--initial-cluster=east=" + https(gateway.port()));
    east.process.start();
    east.process.awaitLeader();
    atEast = east.calling(east.peerPort);
    east.process.await(
        "to reach level 2",
        () ->
            atEast.raiseFeatureLevel(RaiseFeatureLevelRequest.getDefaultInstance()).getLevel()
                >= 2);
  }

  @AfterEach
  void stop() {
    east.close();
    north.close();
    gateway.close();
  }

  @Test
  void aPeerCertificateNeedsNoUserButServesOnlySomeMethods() throws Exception {
    enableAuth(east.process.auth());

    assertThat(update(atEast, 0, "x".repeat(256 << 10))).isEqualTo(1);
    assertThat(atEast.readCoordination(READ).getRecord().getVersion()).isEqualTo(1);
    assertThat(atEast.describeAuth(DescribeAuthRequest.getDefaultInstance()).toString())
        .contains("root");
    assertThat(atEast.listTenants(ListTenantsRequest.getDefaultInstance()).getTenantsList())
        .isEmpty();
    assertThatThrownBy(() -> update(atEast, 0, "late")).hasMessageStartingWith("ABORTED");
    assertThatThrownBy(() -> update(atEast, 1, "x".repeat((256 << 10) + 1)))
        .hasMessageStartingWith("INVALID_ARGUMENT");
    assertThatThrownBy(() -> atEast.putTenant(PutTenantRequest.getDefaultInstance()))
        .hasMessageStartingWith("UNIMPLEMENTED");

    AdminBlockingStub plaintext = east.calling(east.peerPort, InsecureChannelCredentials.create());
    assertThatThrownBy(() -> describe(plaintext)).hasMessageStartingWith("UNAUTHENTICATED");
    assertThatThrownBy(() -> east.process.admin().readCoordination(READ))
        .hasMessageContaining("user name is empty");
    east.process.logIn("root", "secret");
    assertThat(update(east.process.admin(), 1, "by root")).isEqualTo(2);
  }

  @Test
  void aTieBreakerWithItsOwnCaJoinsAndFollowsAChangedPeerUrl() throws Exception {
    for (int version = 0; version < 30; version++) {
      update(atEast, version, "before the join");
    }
    exchangeCas();
    AdminBlockingStub atNorth = east.calling(north.peerPort);
    long id = joinAsLearner(atNorth);
    assertThat(describe(atNorth).getRaft().getLearner()).isTrue();
    assertThat(north.process.log()).contains("installed a snapshot");
    assertThat(describe(atNorth).getCoordination().getVersion()).isEqualTo(30);
    east.process.await(
        "to promote the learner",
        () -> change(request -> request.setPromote(Promote.newBuilder().setMemberId(id))) == id);

    long eastId = describe(atEast).getIdentity().getMemberId();
    change(request ->
        request.setUpdatePeerUrls(
            UpdatePeerUrls.newBuilder().setMemberId(eastId).addPeerUrls(https(east.peerPort))));
    gateway.close();
    north.process.await(
        "to reach the new URL", () -> atNorth.readCoordination(READ).getMemberId() == id);
    assertThat(update(atNorth, 30, "by the tie-breaker")).isEqualTo(31);

    east.process.kill();
    east.process.start();
    east.process.await(
        "to restart with its old --initial-cluster",
        () -> atEast.readCoordination(READ).getRecord().getVersion() == 31);
  }

  private void exchangeCas() throws IOException, InterruptedException {
    north.trust(east);
    List<AdminBlockingStub> ports =
        List.of(north.calling(east.peerPort), north.calling(east.process.clientPort()));
    for (AdminBlockingStub port : ports) {
      assertThatThrownBy(() -> describe(port)).isInstanceOf(StatusRuntimeException.class);
    }
    east.trust(north);
    for (AdminBlockingStub port : ports) {
      east.process.await("to trust the other CA", () -> describe(port).hasIdentity());
    }
  }

  /// Of the other listed members, one refuses connections and one never responds.
  private long joinAsLearner(AdminBlockingStub atNorth) throws IOException, InterruptedException {
    long id =
        change(request ->
            request.setAddLearner(AddLearner.newBuilder().addPeerUrls(https(north.peerPort))));
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      north.process.start(
          "--site-role=tie-breaker",
          "--initial-cluster-state=existing",
          "--initial-cluster=down=%s,silent=%s,east=%s,north=%s"
              .formatted(
                  https(FreePorts.one()),
                  https(silent.getLocalPort()),
                  https(gateway.port()),
                  https(north.peerPort)));
      north.process.await(
          "to publish its site", () -> describe(atNorth).getMembership().getSitesCount() == 2);
    }
    return id;
  }

  private long change(UnaryOperator<ChangeMembershipRequest.Builder> change) {
    long index = describe(atEast).getMembership().getMembershipIndex();
    return atEast
        .changeMembership(
            change
                .apply(ChangeMembershipRequest.newBuilder().setExpectedMembershipIndex(index))
                .build())
        .getMemberId();
  }

  private static DescribeResponse describe(AdminBlockingStub admin) {
    return admin.describe(DescribeRequest.getDefaultInstance());
  }

  private static long update(AdminBlockingStub admin, long expected, String content) {
    return admin
        .updateCoordination(
            UpdateCoordinationRequest.newBuilder()
                .setExpectedVersion(expected)
                .setContent(ByteString.copyFromUtf8(content))
                .build())
        .getVersion();
  }

  private static void enableAuth(AuthGrpc.AuthBlockingStub auth) {
    var _ =
        auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("secret").build());
    var _ =
        auth.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
    var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
  }
}
