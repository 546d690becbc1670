package io.coxswain.cli.integration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.etcd.AuthUserChangePasswordRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.certificates.Issuer;
import io.coxswain.certificates.KeyedCertificate;
import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Connection;
import io.coxswain.client.Endpoints;
import io.coxswain.harness.MemberProcess;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `store-node/client` against real members. The test is in this module because the server's tests depend on that one, so Maven cannot
/// build the server before it.
@ExtendWith(SharedMembers.Resolver.class)
class ConnectionIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String SERVER_NAME = SharedMembers.NAMES.clientHost();
  private static final ClientCredentials NONE = ClientCredentials.fromDirectory(null);

  private final KeyedCertificate otherCa =
      Issuer.createCa("CN=other", Instant.now().minusSeconds(60), Instant.now().plusSeconds(3600));
  private final SharedMembers members;
  private final List<URI> urls;
  private final List<URI> tlsUrls;

  ConnectionIT(SharedMembers members) {
    this.members = members;
    this.urls =
        SharedMembers.PODS.stream()
            .map(pod -> URI.create(members.member(pod).clientUrl()))
            .toList();
    this.tlsUrls = SharedMembers.PODS.stream().map(pod -> URI.create(members.tlsUrl(pod))).toList();
  }

  private static Connection connection(
      List<URI> urls, ClientCredentials credentials, @Nullable String serverName) {
    return new Connection("config", new Endpoints(urls, credentials, serverName));
  }

  private static String nameOf(Channel member) {
    return AdminGrpc.newBlockingStub(member)
        .withDeadlineAfter(TIMEOUT)
        .describe(DescribeRequest.getDefaultInstance())
        .getIdentity()
        .getName();
  }

  private static long put(Channel member) {
    PutRequest put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
    return KVGrpc.newBlockingStub(member)
        .withDeadlineAfter(TIMEOUT)
        .put(put)
        .getHeader()
        .getRevision();
  }

  @Test
  void endpointsOpenOneChannelToEachMember() throws IOException {
    List<ManagedChannel> channels = new Endpoints(urls, NONE, null).connect();
    try {
      assertThat(channels)
          .map(ConnectionIT::nameOf)
          .containsExactly("config-0", "config-1", "config-2");
    } finally {
      channels.forEach(ManagedChannel::shutdownNow);
    }
  }

  @Test
  void aConnectionStaysWithOneMemberAndFailsOverWhenItDies() throws Exception {
    try (Connection connection = connection(urls, NONE, null)) {
      assertThat(connection.call(ConnectionIT::nameOf)).isEqualTo("config-0");
      assertThat(connection.call(ConnectionIT::nameOf)).isEqualTo("config-0");
      members.member("config-0").kill();
      try {
        assertThatIOException()
            .isThrownBy(() -> connection.call(ConnectionIT::nameOf))
            .withMessageStartingWith("config: ");
        assertThat(connection.call(ConnectionIT::nameOf)).isEqualTo("config-1");
      } finally {
        members.member("config-0").start();
        members.leader();
      }
      assertThat(connection.call(ConnectionIT::nameOf)).isEqualTo("config-1");
    }
  }

  @Test
  void aFrozenMemberTimesOutAndTheTurnWrapsAround() throws Exception {
    MemberProcess leader = members.leader();
    MemberProcess follower = members.follower();
    List<URI> two = List.of(URI.create(follower.clientUrl()), URI.create(leader.clientUrl()));
    try (Connection connection = connection(two, NONE, null)) {
      follower.freeze();
      try {
        assertThatIOException()
            .isThrownBy(() ->
                connection.call(member ->
                    Connection.await(
                        AdminGrpc.newFutureStub(member)
                            .withDeadlineAfter(Duration.ofMillis(200))
                            .describe(DescribeRequest.getDefaultInstance()))))
            .withMessage("config: the request timed out");
      } finally {
        follower.thaw();
      }
      assertThat(connection.call(ConnectionIT::nameOf)).isEqualTo(leader.name());
      assertThatIOException()
          .as("an empty key is rejected")
          .isThrownBy(() ->
              connection.call(
                  member -> KVGrpc.newBlockingStub(member).put(PutRequest.getDefaultInstance())));
      assertThat(connection.call(ConnectionIT::nameOf)).isEqualTo(follower.name());
    }
    members.leader();
  }

  @Test
  void theServerCertificateMustHaveTheExpectedNameAndCa(@TempDir Path secret) throws IOException {
    members.writeCertificateOf("app", secret);
    ClientCredentials credentials = ClientCredentials.fromDirectory(secret);
    try (Connection named = connection(tlsUrls, credentials, SERVER_NAME);
        Connection byAddress = connection(tlsUrls, credentials, null);
        Connection misnamed = connection(tlsUrls, credentials, "other.invalid");
        Connection untrusting = connection(tlsUrls, credentials, SERVER_NAME)) {
      assertThat(named.call(ConnectionIT::nameOf)).isEqualTo("config-0");
      assertThat(byAddress.call(ConnectionIT::nameOf)).isEqualTo("config-0");
      assertThatIOException()
          .isThrownBy(() -> misnamed.call(ConnectionIT::nameOf))
          .withMessageContaining("other.invalid")
          .withRootCauseInstanceOf(CertificateException.class);
      Files.writeString(secret.resolve("ca.crt"), otherCa.certificatePem());
      assertThatIOException()
          .isThrownBy(() -> untrusting.call(ConnectionIT::nameOf))
          .withMessageContaining("certification path");
    }
  }

  @Test
  void aRenewedClientCertificateIsUsedWithoutARestart(@TempDir Path secret) throws IOException {
    members.writeCertificateOf("app", secret);
    Files.writeString(secret.resolve("tls.crt"), otherCa.certificatePem());
    Files.writeString(secret.resolve("tls.key"), otherCa.keyPem());
    try (Connection connection =
        connection(tlsUrls, ClientCredentials.fromDirectory(secret), SERVER_NAME)) {
      assertThatIOException().isThrownBy(() -> connection.call(ConnectionIT::nameOf));
      members.writeCertificateOf("app", secret);
      assertThat(connection.call(ConnectionIT::nameOf)).isEqualTo("config-1");
    }
  }

  @Test
  void loginFollowsAuthenticationAndPasswordChanges(@TempDir Path secret) throws Exception {
    Files.writeString(secret.resolve("username"), "root\n");
    Files.writeString(secret.resolve("password"), "first\n");
    List<URI> one = List.of(urls.getFirst());
    try (Connection root = connection(one, ClientCredentials.fromDirectory(secret), null);
        Connection anonymous = connection(one, NONE, null)) {
      assertThat(root.call(ConnectionIT::put))
          .as("a login while authentication is off")
          .isPositive();
      members.enableAuthentication("first");
      try {
        assertThatIOException()
            .isThrownBy(() -> anonymous.call(ConnectionIT::put))
            .withMessageContaining("user name is empty");
        assertThatIOException()
            .as("the channel has no token yet")
            .isThrownBy(() -> root.call(ConnectionIT::put));
        assertThat(root.call(ConnectionIT::put)).isPositive();

        members.asRoot(auth ->
            auth.userChangePassword(
                AuthUserChangePasswordRequest.newBuilder()
                    .setName("root")
                    .setPassword("second")
                    .build()));
        assertThatIOException()
            .as("the token is revoked")
            .isThrownBy(() -> root.call(ConnectionIT::put));
        assertThatIOException()
            .isThrownBy(() -> root.call(ConnectionIT::put))
            .withMessageContaining("authentication failed");
        Files.writeString(secret.resolve("password"), "second");
        assertThat(root.call(ConnectionIT::put)).isPositive();
      } finally {
        members.disableAuthentication();
      }
    }
  }

  @Test
  void aSavedSnapshotHasTheDataAndEndsWithItsChecksum() throws Exception {
    members.member("config-0").put("saved", "a value in the snapshot");
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (Connection connection = connection(urls, NONE, null)) {
      var _ =
          connection.call(member -> {
            Connection.saveSnapshot(member, file);
            return file;
          });
    }

    byte[] content = Arrays.copyOf(file.toByteArray(), file.size() - 32);
    assertThat(file.toByteArray()).endsWith(MessageDigest.getInstance("SHA-256").digest(content));
    assertThat(file.toString(ISO_8859_1)).contains("a value in the snapshot");
  }
}
