package io.coxswain.server.frontend.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.AuthenticateResponse;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MemberListResponse;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.PutResponse;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.RangeStreamResponse;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.StatusResponse;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.header.ReadProbe;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.frontend.api.ApiUnderTest;
import io.coxswain.server.frontend.api.Caught;
import io.coxswain.server.statemachine.contract.ClusterRole;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CallGateTest {
  private static final PutRequest PUT =
      PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

  private final ApiUnderTest server = new ApiUnderTest();

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void aLearnerServesStatusAndItsOwnState() {
    server.member.learner = true;
    Caught<StatusRequest, StatusResponse> status = Caught.all();
    MaintenanceGrpc.newStub(server.channel).status(StatusRequest.getDefaultInstance(), status);
    assertThat(status.only().getIsLearner()).isTrue();
    assertThat(range(true).only().getCount()).isZero();
    assertThat(WireError.of(range(false).failure())).contains(WireError.NOT_SUPPORTED_FOR_LEARNER);
  }

  @Test
  void aLearnerServesNothingElse() {
    server.member.learner = true;
    Caught<PutRequest, PutResponse> put = Caught.all();
    KVGrpc.newStub(server.channel).put(PUT, put);
    assertThat(WireError.of(put.failure())).contains(WireError.NOT_SUPPORTED_FOR_LEARNER);
    Caught<WatchRequest, WatchResponse> watch = Caught.all();
    WatchGrpc.newStub(server.channel).watch(watch);
    assertThat(WireError.of(watch.failure())).contains(WireError.NOT_SUPPORTED_FOR_LEARNER);
    Caught<MemberListRequest, MemberListResponse> list = Caught.all();
    ClusterGrpc.newStub(server.channel).memberList(MemberListRequest.getDefaultInstance(), list);
    assertThat(WireError.of(list.failure())).contains(WireError.NOT_SUPPORTED_FOR_LEARNER);
  }

  @Test
  void aTieBreakerServesAdministrationButNoData() {
    server.member.tieBreaker = true;
    Caught<MemberListRequest, MemberListResponse> list = Caught.all();
    ClusterGrpc.newStub(server.channel).memberList(MemberListRequest.getDefaultInstance(), list);
    assertThat(list.only().getMembersCount()).isOne();

    Caught<PutRequest, PutResponse> put = Caught.all();
    KVGrpc.newStub(server.channel).put(PUT, put);
    Caught<WatchRequest, WatchResponse> watch = Caught.all();
    WatchGrpc.newStub(server.channel).watch(watch);
    assertThat(List.of(put.failure(), watch.failure(), range(true).failure()))
        .allSatisfy(status -> {
          assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
          assertThat(status.getDescription()).contains("tie-breaker");
        });
    assertThat(server.member.proposed).isEmpty();
  }

  @Test
  void anImportingClusterServesOnlySerializableReadsAndTheProbe() {
    server.member.role = ClusterRole.IMPORTING;
    assertThat(range(true).only().getCount()).isZero();
    Caught<RangeRequest, RangeResponse> probe = Caught.all();
    KVGrpc.newStub(server.channel).range(ReadProbe.REQUEST, probe);
    assertThat(probe.only().hasHeader()).isTrue();

    RangeRequest read = RangeRequest.newBuilder().setKey(PUT.getKey()).build();
    Caught<RangeRequest, RangeStreamResponse> stream = Caught.all();
    KVGrpc.newStub(server.channel).rangeStream(read, stream);
    TxnRequest.Builder reading = TxnRequest.newBuilder();
    reading.addSuccessBuilder().setRequestRange(read);
    Caught<TxnRequest, TxnResponse> txn = Caught.all();
    KVGrpc.newStub(server.channel).txn(reading.build(), txn);
    assertThat(List.of(range(false).failure(), stream.failure(), txn.failure()))
        .allSatisfy(status -> {
          assertThat(status.getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
          assertThat(status.getDescription()).contains("not capable", "is importing");
        });
  }

  @Test
  void aMemberThatHasYetToApplyTheSwitchoverServesALinearizableRead() {
    server.member.role = ClusterRole.IMPORTING;
    server.member.readable = new CompletableFuture<>();
    Caught<RangeRequest, RangeResponse> read = range(false);
    server.member.role = ClusterRole.PRIMARY;
    server.member.readable.complete(null);
    server.runLoop();
    assertThat(read.only().getCount()).isZero();
  }

  @Test
  void aClientThatWantsALeaderIsRefusedWithoutOne() {
    server.api.tick();
    server.member.leaderId = 0;
    Caught<PutRequest, PutResponse> wants = Caught.all();
    WithMetadata.requireLeader(KVGrpc.newStub(server.channel)).put(PUT, wants);
    assertThat(WireError.of(wants.failure())).contains(WireError.NO_LEADER);
    Caught<PutRequest, PutResponse> waits = Caught.all();
    KVGrpc.newStub(server.channel).put(PUT, waits);
    assertThat(waits.only().hasHeader()).isTrue();
  }

  /// A Go client gives up its watch on "no leader", from the stream or from the login before it, and reconnects on any other UNAVAILABLE.
  @Test
  void aMemberThatHasHadNoLeaderYetLetsClientsRetry() {
    server.member.leaderId = 0;
    Caught<PutRequest, PutResponse> put = Caught.all();
    WithMetadata.requireLeader(KVGrpc.newStub(server.channel)).put(PUT, put);
    Caught<WatchRequest, WatchResponse> watch = Caught.all();
    WithMetadata.requireLeader(WatchGrpc.newStub(server.channel)).watch(watch);
    server.api.endStreamsThatRequireLeader();
    assertThat(List.of(put.failure(), watch.failure()))
        .allSatisfy(status -> {
          assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
          assertThat(WireError.of(status)).isEmpty();
        });
  }

  /// A Go client gives up its watch if the login before it fails with any of etcd's error texts.
  @ParameterizedTest
  @EnumSource(names = {"NO_LEADER", "TIMEOUT", "LEADER_CHANGED", "STOPPED"})
  void aLoginWithoutAQuorumLetsClientsRetry(WireError cause) {
    server.api.tick();
    server.member.leaderId = 0;
    server.member.readable = CompletableFuture.failedFuture(new RequestFailed(cause));
    AuthGrpc.AuthStub auth = AuthGrpc.newStub(server.channel);

    Status failure = logIn(cause == WireError.NO_LEADER ? WithMetadata.requireLeader(auth) : auth);

    assertThat(failure.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(failure.getDescription()).endsWith(cause.text());
    assertThat(WireError.of(failure)).isEmpty();
  }

  @Test
  void aLoginThatIsRejectedKeepsEtcdsError() {
    assertThat(WireError.of(logIn(AuthGrpc.newStub(server.channel))))
        .contains(WireError.AUTH_NOT_ENABLED);
  }

  private Status logIn(AuthGrpc.AuthStub auth) {
    Caught<AuthenticateRequest, AuthenticateResponse> login = Caught.all();
    auth.authenticate(AuthenticateRequest.newBuilder().setName("ann").build(), login);
    server.runLoop();
    return login.failure();
  }

  @Test
  void aWatchMayBeginDuringAnElection() {
    server.api.tick();
    server.member.leaderId = 0;
    Caught<WatchRequest, WatchResponse> watch = Caught.all();
    WithMetadata.requireLeader(WatchGrpc.newStub(server.channel))
        .watch(watch)
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(PUT.getKey()))
                .build());
    assertThat(watch.only().getCreated()).isTrue();
    server.api.endStreamsThatRequireLeader();
    assertThat(WireError.of(watch.failure())).contains(WireError.NO_LEADER);
  }

  @Test
  void clientsAreCountedByVersion() throws IOException {
    KVGrpc.KVStub kv = KVGrpc.newStub(server.channel);
    WithMetadata.clientApiVersion(kv, "3.7".getBytes(UTF_8)).put(PUT, Caught.all());
    kv.put(PUT, Caught.all());
    for (int i = 0; i < 100; i++) {
      WithMetadata.clientApiVersion(kv, ("made-up-" + i).getBytes(UTF_8)).put(PUT, Caught.all());
    }
    assertThat(metrics())
        .contains(
            "etcd_server_client_requests_total{client_api_version=\"3.7\",type=\"unary\"} 1\n",
            "etcd_server_client_requests_total{client_api_version=\"unknown\",type=\"unary\"} 1\n",
            "client_api_version=\"other\"");
    assertThat(metrics().lines().filter(line -> line.contains("made-up"))).hasSizeLessThan(51);
  }

  @Test
  void aLongOrUnprintableVersionIsNoLabel() throws IOException {
    for (String version : new String[] {"3".repeat(33), "3.7\033[0m"}) {
      WithMetadata.clientApiVersion(KVGrpc.newStub(server.channel), version.getBytes(UTF_8))
          .put(PUT, Caught.all());
    }
    assertThat(metrics()).contains("{client_api_version=\"other\",type=\"unary\"} 2\n");
  }

  @Test
  void aVersionThatIsNotTextIsRefused() {
    Caught<PutRequest, PutResponse> answer = Caught.all();
    WithMetadata.clientApiVersion(KVGrpc.newStub(server.channel), new byte[] {(byte) 0xff})
        .put(PUT, answer);
    assertThat(WireError.of(answer.failure())).contains(WireError.INVALID_CLIENT_API_VERSION);
  }

  @Test
  void callsAreCountedLikeThoseOfGoServers() throws IOException {
    KVGrpc.newStub(server.channel).put(PUT, Caught.all());
    KVGrpc.newStub(server.channel).put(PutRequest.getDefaultInstance(), Caught.all());
    String put = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"";
    assertThat(metrics())
        .contains(
            "grpc_server_started_total{" + put + "} 2\n",
            "grpc_server_handling_seconds_count{" + put + "} 2",
            "grpc_server_msg_sent_total{" + put + "} 1\n",
            "grpc_server_handled_total{grpc_code=\"OK\"," + put + "} 1\n",
            "grpc_server_handled_total{grpc_code=\"InvalidArgument\"," + put + "} 1\n",
            "grpc_server_handled_total{grpc_code=\"DataLoss\"," + put + "} 0\n",
            "grpc_type=\"bidi_stream\"",
            "grpc_type=\"server_stream\"");
  }

  @Test
  void aWatchThatItsClientCancelsIsCountedAsCanceled() throws IOException {
    WatchGrpc.newStub(server.channel).watch(Caught.all()).onError(Status.CANCELLED.asException());
    assertThat(metrics().lines().filter(line -> line.matches("grpc_server_handled_total.* 1")))
        .singleElement()
        .asString()
        .contains("grpc_code=\"Canceled\",grpc_method=\"Watch\"");
  }

  @Test
  void theHealthServiceServes() {
    Caught<HealthCheckRequest, HealthCheckResponse> health = Caught.all();
    HealthGrpc.newStub(server.channel).check(HealthCheckRequest.getDefaultInstance(), health);
    assertThat(health.only().getStatus()).isEqualTo(ServingStatus.SERVING);
  }

  private Caught<RangeRequest, RangeResponse> range(boolean serializable) {
    Caught<RangeRequest, RangeResponse> answer = Caught.all();
    KVGrpc.newStub(server.channel)
        .range(
            RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setSerializable(serializable)
                .build(),
            answer);
    return answer;
  }

  private String metrics() throws IOException {
    var text = new ByteArrayOutputStream();
    server.metrics.writeText(text);
    return text.toString(UTF_8);
  }
}
