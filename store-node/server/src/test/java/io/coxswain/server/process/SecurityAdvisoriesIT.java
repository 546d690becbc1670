package io.coxswain.server.process;

import static io.coxswain.api.error.WireError.PERMISSION_DENIED;
import static io.coxswain.api.error.WireError.USER_EMPTY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseLeasesRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.SingleMember;
import io.coxswain.server.base.tls.TestCertificate;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The holes that etcd had to mend, each tried here. Ann may read and write `a`, and read nothing else.
@Timeout(300)
class SecurityAdvisoriesIT {
  private static final ByteString OWN = ByteString.copyFromUtf8("a");
  private static final ByteString FOREIGN = ByteString.copyFromUtf8("b");
  private static final ByteString TO_THE_END = ByteString.copyFrom(new byte[1]);
  private static final long FOREIGN_LEASE = 7;

  private static final List<ManagedChannel> channels = new ArrayList<>();
  @TempDir static Path directory;
  private static SingleMember member;
  private static int http;
  private static int metrics;
  private static int peers;
  private static int grpc;
  private static Channel nobody;
  private static Channel root;
  private static Channel ann;

  @BeforeAll
  static void start() throws Exception {
    TestCertificate authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("server"), "secp384r1", "m1");
    authority.issue(directory.resolve("client"), "RSA2048", "");
    authority.issue(directory.resolve("root"), "RSA2048", "root");
    authority.revoke(
        directory.resolve("gone.crl"),
        authority.issue(directory.resolve("lost"), "RSA2048", "root"));
    int[] ports = IntStream.generate(FreePorts::one).limit(4).toArray();
    grpc = ports[0];
    http = ports[1];
    metrics = ports[2];
    peers = ports[3];
    member =
        SingleMember.start(
            directory,
            "--bcrypt-cost=4",
            "--listen-client-urls=https://127.0.0.1:" + grpc,
            "--advertise-client-urls=https://127.0.0.1:" + grpc,
            "--listen-client-http-urls=https://127.0.0.1:" + http,
            "--listen-metrics-urls=https://127.0.0.1:" + metrics,
            "--listen-peer-urls=https://127.0.0.1:" + peers,
            "--initial-advertise-peer-urls=https://127.0.0.1:" + peers,
            "--initial-cluster=default=https://127.0.0.1:" + peers,
            "--cert-file=" + directory.resolve("server.crt"),
            "--key-file=" + directory.resolve("server.key"),
            "--peer-cert-file=" + directory.resolve("server.crt"),
            "--peer-key-file=" + directory.resolve("server.key"),
            "--peer-trusted-ca-file=" + directory.resolve("ca.crt"),
            "--trusted-ca-file=" + directory.resolve("ca.crt"),
            "--client-crl-file=" + directory.resolve("gone.crl"));
    nobody = connect("client");
    AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(nobody);
    for (String name : List.of("root", "ann")) {
      var _ = auth.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword("pw").build());
    }
    var _ = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("a").build());
    var _ =
        auth.roleGrantPermission(
            AuthRoleGrantPermissionRequest.newBuilder()
                .setName("a")
                .setPerm(Permission.newBuilder().setPermType(Permission.Type.READWRITE).setKey(OWN))
                .build());
    grant(auth, "ann", "a");
    grant(auth, "root", "root");
    var _ =
        LeaseGrpc.newBlockingStub(nobody)
            .leaseGrant(LeaseGrantRequest.newBuilder().setID(FOREIGN_LEASE).setTTL(600).build());
    var _ =
        KVGrpc.newBlockingStub(nobody)
            .put(PutRequest.newBuilder().setKey(FOREIGN).setLease(FOREIGN_LEASE).build());
    var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
    root = logIn("root");
    ann = logIn("ann");
  }

  @AfterAll
  static void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    member.close();
  }

  private static void grant(AuthGrpc.AuthBlockingStub auth, String user, String role) {
    var _ =
        auth.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
  }

  private static Channel connect(String certificate) throws IOException {
    ManagedChannel channel =
        Grpc.newChannelBuilderForAddress(
                "127.0.0.1",
                grpc,
                TlsChannelCredentials.newBuilder()
                    .trustManager(directory.resolve("ca.crt").toFile())
                    .keyManager(
                        directory.resolve(certificate + ".crt").toFile(),
                        directory.resolve(certificate + ".key").toFile())
                    .build())
            .build();
    channels.add(channel);
    return channel;
  }

  private static Channel logIn(String user) {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
        AuthGrpc.newBlockingStub(nobody)
            .authenticate(AuthenticateRequest.newBuilder().setName(user).setPassword("pw").build())
            .getToken());
    return ClientInterceptors.intercept(nobody, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static void assertRefused(WireError why, ThrowingCallable call) {
    assertThat(catchThrowableOfType(StatusRuntimeException.class, call))
        .satisfies(refused -> assertThat(WireError.of(refused.getStatus())).contains(why));
  }

  private static void assertDenied(TxnRequest txn) {
    assertRefused(PERMISSION_DENIED, () -> KVGrpc.newBlockingStub(ann).txn(txn));
  }

  private static TxnRequest txn(RequestOp.Builder operation) {
    return TxnRequest.newBuilder().addSuccess(operation).build();
  }

  @Test
  void cve202633413CallsThatNeededNoName() {
    LeaseGrpc.LeaseBlockingStub leases = LeaseGrpc.newBlockingStub(nobody);
    CompactionRequest compaction = CompactionRequest.newBuilder().setRevision(1).build();
    assertRefused(
        USER_EMPTY,
        () ->
            ClusterGrpc.newBlockingStub(nobody).memberList(MemberListRequest.getDefaultInstance()));
    assertRefused(
        USER_EMPTY,
        () -> MaintenanceGrpc.newBlockingStub(nobody).alarm(AlarmRequest.getDefaultInstance()));
    assertRefused(USER_EMPTY, () -> leases.leaseGrant(LeaseGrantRequest.getDefaultInstance()));
    assertRefused(
        USER_EMPTY,
        () -> leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(FOREIGN_LEASE).build()));
    assertRefused(USER_EMPTY, () -> leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()));
    assertRefused(USER_EMPTY, () -> KVGrpc.newBlockingStub(nobody).compact(compaction));
    assertRefused(PERMISSION_DENIED, () -> KVGrpc.newBlockingStub(ann).compact(compaction));
  }

  @Test
  void cve202633343TransactionsInTransactions() {
    RequestOp.Builder put =
        RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(FOREIGN));
    RequestOp.Builder range =
        RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(FOREIGN));
    for (RequestOp.Builder operation : List.of(put, range)) {
      assertDenied(txn(RequestOp.newBuilder().setRequestTxn(txn(operation))));
      assertDenied(
          txn(RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addFailure(operation))));
    }
  }

  @Test
  void cve202644283PutsInTransactionsThatReadOrUseALease() {
    assertDenied(
        txn(
            RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(OWN).setLease(FOREIGN_LEASE))));
  }

  @Test
  void ghsaXg4h6gfcH4m8AWatchFromAKeyOnwards() throws Exception {
    BlockingClientCall<WatchRequest, WatchResponse> watch =
        ClientCalls.blockingBidiStreamingCall(ann, WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
    watch.write(
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(OWN).setRangeEnd(TO_THE_END))
            .build());
    WatchResponse answer = watch.read();
    assertThat(answer.getCanceled()).isTrue();
    assertThat(answer.getCancelReason()).contains("permission denied");
    watch.cancel("heard enough", null);
  }

  /// The list counted on one of the ports only when HTTP had another.
  @Test
  void ghsa3wh4J44wPg92RevokedCertificatesWhereHttpIsServedApart() throws Exception {
    Channel lost = connect("lost");
    assertThat(
            catchThrowableOfType(
                StatusRuntimeException.class,
                () ->
                    KVGrpc.newBlockingStub(lost)
                        .range(RangeRequest.newBuilder().setKey(OWN).build())))
        .isNotNull()
        .satisfies(refused -> assertThat(WireError.of(refused.getStatus())).isEmpty());
  }

  /// Whoever opens connections and says nothing held them for ever.
  @Test
  void cve202673500ConnectionsThatNeverBeginTls() throws Exception {
    List<Socket> silent = new ArrayList<>();
    for (int port : List.of(grpc, http, metrics, peers)) {
      silent.add(new Socket(InetAddress.getLoopbackAddress(), port));
    }
    for (Socket socket : silent) {
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
      socket.close();
    }
  }

  @Test
  void cve202332082KeysOfAForeignLease() {
    assertRefused(
        PERMISSION_DENIED,
        () ->
            LeaseGrpc.newBlockingStub(ann)
                .leaseTimeToLive(
                    LeaseTimeToLiveRequest.newBuilder()
                        .setID(FOREIGN_LEASE)
                        .setKeys(true)
                        .build()));
  }

  /// Root is root all the same.
  @Test
  void whatIsRefusedToOthersIsThere() {
    assertThat(
            LeaseGrpc.newBlockingStub(root)
                .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                .getLeasesCount())
        .isPositive();
  }
}
