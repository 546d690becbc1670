package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserChangePasswordRequest;
import io.coxswain.api.etcd.AuthUserDeleteRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.harness.LinkRules;
import io.coxswain.harness.LinkRules.Rule;
import io.coxswain.harness.LinkRules.Way;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Many clients log in only once, so their tokens must outlast a member's catching up by snapshot.
@Timeout(600)
class TokensAfterSnapshotIT {
  /// A member that has just been cut off would redirect the requests, which are not retried.
  private static final List<String> FLAGS =
      List.of(
          "--bcrypt-cost=4",
          "--snapshot-count=5",
          "--snapshot-catchup-entries=1",
          "--redirect-clients=false");

  private static final List<String> REVOKED = List.of("changed", "deleted", "recreated");

  @TempDir Path directory;

  private final LinkRules links = new LinkRules();

  @Test
  void aTokenStaysValidUnlessTheSnapshotRevokesIt() throws Exception {
    SequencedMap<String, Path> data = new LinkedHashMap<>();
    Stream.of("a", "b", "c").forEach(name -> data.put(name, directory.resolve(name)));
    try (ProcessCluster cluster = new ProcessCluster(data, directory, FLAGS, links)) {
      cluster.start();
      MemberProcess leader = cluster.awaitLeadingMember();
      MemberProcess behind = cluster.memberThat(member -> !member.equals(leader));
      AuthGrpc.AuthBlockingStub auth = leader.auth();
      addRootUser(auth, "root");
      REVOKED.forEach(user -> addRootUser(auth, user));
      var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
      leader.logIn("root", "password");
      Map<String, String> tokens = new HashMap<>();
      Stream.concat(Stream.of("root"), REVOKED.stream())
          .forEach(user -> tokens.put(user, logIn(auth, user)));
      tokens.values().forEach(token -> assertThat(countKeys(behind, token)).isZero());

      catchUpBySnapshot(cluster, leader, behind, () -> revokeTokens(leader.auth()));

      assertThat(countKeys(behind, tokens.get("root"))).isOne();
      assertThat(REVOKED)
          .allSatisfy(user ->
              assertThatThrownBy(() -> countKeys(behind, tokens.get(user)))
                  .hasMessageContaining("invalid auth token"));
    }
  }

  private void catchUpBySnapshot(
      ProcessCluster cluster, MemberProcess leader, MemberProcess behind, Runnable meanwhile)
      throws InterruptedException {
    List<Way> ways =
        cluster.members().stream()
            .map(MemberProcess::name)
            .flatMap(name -> Stream.of(new Way(name, behind.name()), new Way(behind.name(), name)))
            .toList();
    int before = installs(behind);
    ways.forEach(way -> links.set(way, Rule.CUT));
    meanwhile.run();
    for (int i = 0; i < 200; i++) {
      assertThat(leader.put("key", "value")).isPositive();
    }
    ways.forEach(links::reset); // Drops the entries that wait in the relays.
    links.heal();
    behind.await("to install a snapshot", () -> installs(behind) > before);
  }

  private static int installs(MemberProcess member) {
    return member.log().split("installed a snapshot", -1).length - 1;
  }

  private static void revokeTokens(AuthGrpc.AuthBlockingStub auth) {
    var _ =
        auth.userChangePassword(
            AuthUserChangePasswordRequest.newBuilder()
                .setName("changed")
                .setPassword("password")
                .build());
    var _ = auth.userDelete(AuthUserDeleteRequest.newBuilder().setName("deleted").build());
    var _ = auth.userDelete(AuthUserDeleteRequest.newBuilder().setName("recreated").build());
    addRootUser(auth, "recreated");
  }

  private static void addRootUser(AuthGrpc.AuthBlockingStub auth, String name) {
    var _ =
        auth.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword("password").build());
    var _ =
        auth.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole("root").build());
  }

  private static String logIn(AuthGrpc.AuthBlockingStub auth, String user) {
    return auth.authenticate(
            AuthenticateRequest.newBuilder().setName(user).setPassword("password").build())
        .getToken();
  }

  private static long countKeys(MemberProcess member, String token) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
    return member
        .kv()
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build())
        .getCount();
  }
}
