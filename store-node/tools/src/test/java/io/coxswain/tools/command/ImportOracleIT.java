package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MemberPromoteRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.migration.ImportGrpc;
import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.ImportReport.Phase;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.Switch;
import io.coxswain.api.migration.Switch.Step;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.RealEtcd;
import io.coxswain.harness.StoreProcess;
import io.coxswain.server.oracle.OneSide;
import io.coxswain.server.oracle.RandomRequests;
import io.coxswain.server.sim.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The importer as a process between a real etcd and a member.
@Timeout(600)
class ImportOracleIT {
  private static final String WRITE = "Put key: 'probe'";

  @TempDir Path directory;
  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private final String etcdUrl = FreePorts.url();
  private final String peerUrl = FreePorts.url();
  private final int targetPort = FreePorts.one();
  private final String targetUrl = FreePorts.url(targetPort);
  private final OneSide etcd = closing(new OneSide(etcdUrl));
  private final OneSide target = closing(new OneSide(targetUrl));
  private final RandomRequests requests =
      new RandomRequests(Seeds.asked(1).findFirst().orElseThrow());

  private <T extends AutoCloseable> T closing(T resource) {
    running.push(resource);
    return resource;
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable resource : running) {
      resource.close();
    }
  }

  @Test
  void aCopyHasAllThatEtcdDidMeanwhile() throws Exception {
    startEtcd();
    etcd.enableAuth();
    etcd.draw(requests, 100);
    HelperProcess<ImportReport> importer = follow();
    target.logIn("root");
    assertThat(target.ask(WRITE)).contains("not capable");
    assertThat(target.ask("UserAdd name: 'x' password: 'x'")).contains("not capable");
    assertThat(target.ask("Range key: 'a'")).contains("not capable", "this cluster is importing");
    etcd.draw(requests, 500);
    deleteMoreKeysThanARequestCanName();
    awaitLevel(importer);
    importer.restart();
    etcd.ask("Put key: '!large' value: '$X(1572000)'");
    assertThat(switchOver(importer, "one").getStep()).as(importer.log()).isEqualTo(Step.SUCCEEDED);
    requireMoved(importer);
  }

  @Test
  void aLearnerDecidesEveryEntryAsEtcdDoes() throws Exception {
    startEtcd("--snapshot-count=100", "--snapshot-catchup-entries=1000");
    etcd.enableAuth();
    etcd.draw(requests, 2200);
    HelperProcess<ImportReport> importer = follow("--learner-url=" + FreePorts.url());
    assertThat(importer.log()).contains("received a snapshot from etcd");
    for (String change :
        List.of(
            "Alarm action: ACTIVATE memberID: 1 alarm: NOSPACE",
            "Alarm action: DEACTIVATE memberID: 1 alarm: NOSPACE",
            "RoleGrantPermission name: 'a' perm: { permType: WRITE key: 'b' range_end: 'd' }",
            "UserAdd name: 'bob' password: 'pw'",
            "RoleGrantPermission name: 'a' perm: { permType: READ key: 'a' range_end: 'z' }")) {
      etcd.ask(change);
      for (String user : List.of("ann", "root")) {
        etcd.logIn(user);
        etcd.draw(requests, 150);
      }
    }
    importer.restart();
    deleteMoreKeysThanARequestCanName();
    assertThat(switchOver(importer, "one").getStep()).as(importer.log()).isEqualTo(Step.SUCCEEDED);
    target.logIn("bob");
    target.logIn("root");
    requireMoved(importer);
  }

  @Test
  void aPromotedLearnerKeepsEtcdsQuorumAndSaysSo() throws Exception {
    RealEtcd member = startEtcd();
    HelperProcess<ImportReport> importer = follow("--learner-url=" + FreePorts.url());
    long id = members().stream().filter(Member::getIsLearner).findFirst().orElseThrow().getID();
    var _ =
        ClusterGrpc.newBlockingStub(etcd.channel)
            .memberPromote(MemberPromoteRequest.newBuilder().setID(id).build());
    importer.await(report -> report.toString().contains("PROMOTED"));
    etcd.draw(requests, 100);

    member.close();
    importer.restart();
    startEtcd(); // serves only with the importer's vote
    etcd.draw(requests, 100);
    assertThat(switchOver(importer, "one").getStep()).as(importer.log()).isEqualTo(Step.SUCCEEDED);
    requireMoved(importer);
    assertThatThrownBy(() ->
            ImportGrpc.newBlockingStub(target.channel)
                .apply(ImportRequest.newBuilder().addEndedLeases(1).build()))
        .hasMessageContaining("is not in import mode");
  }

  @Test
  void aCopyThatDiffersIsNotOpenedAndEtcdGoesOn() throws Exception {
    startEtcd();
    HelperProcess<ImportReport> importer = follow();
    assertThat(importer.request("one", "guess")).isEqualTo(403);
    importer.kill();
    etcd.ask("Put key: 'a' value: 'there'");
    ImportGrpc.ImportBlockingStub door = ImportGrpc.newBlockingStub(target.channel);
    ImportRequest.Builder other =
        ImportRequest.newBuilder()
            .setSequence(door.apply(ImportRequest.getDefaultInstance()).getState().getSequence());
    other.addChangesBuilder().setRequest(ByteString.copyFromUtf8("no request"));
    assertThatThrownBy(() -> door.apply(other.build())).hasMessageContaining("INVALID_ARGUMENT");
    other
        .getChangesBuilder(0)
        .setRequest(
            InternalRaftRequest.newBuilder()
                .setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")))
                .build()
                .toByteString());
    assertThat(door.apply(other.build())).as("sent twice").isEqualTo(door.apply(other.build()));

    importer.restart();
    assertThat(switchOver(importer, "one").getMessage())
        .contains("the keys differ", "etcd is not fenced");
    assertThat(etcd.ask(WRITE)).doesNotContain("corrupt");
    assertThat(target.ask(WRITE)).contains("not capable");
    etcd.ask("RoleAdd name: 'new'");
    importer.await(report -> report.toString().contains("users or roles were changed in etcd"));
  }

  @Test
  void aCopyThatIsKilledInTheSwitchLeavesOneClusterThatTakesWrites() throws Exception {
    startEtcd();
    HelperProcess<ImportReport> importer = follow();
    for (Step killedAt : List.of(Step.FENCING, Step.OPENING)) {
      importer.request(killedAt.name(), "secret");
      importer.await(report ->
          report.getLastSwitch().getRequest().equals(killedAt.name())
              && report.getLastSwitch().getStepValue() >= killedAt.getNumber());
      importer.restart();
      boolean open = switchOver(importer, killedAt.name()).getStep() == Step.SUCCEEDED;
      assertThat(etcd.ask(WRITE).contains("corrupt")).isEqualTo(open);
      assertThat(target.ask(WRITE).contains("not capable")).isEqualTo(!open);
      if (open) {
        break;
      }
    }
  }

  @Test
  void inACopyALeaseHasItsWholeTimeFromTheSwitchOn() throws Exception {
    startEtcd();
    HelperProcess<ImportReport> importer = follow();
    etcd.ask("LeaseGrant ID: 8 TTL: 600");
    etcd.ask("LeaseGrant ID: 7 TTL: 4");
    etcd.ask("Put key: 'short' lease: 7");
    importer.await(_ -> !holds(etcd, "short"));
    awaitLevel(importer);
    assertThat(holds(target, "short")).isFalse();
    etcd.ask("LeaseGrant ID: 9 TTL: 5");
    etcd.ask("Put key: 'last' lease: 9");
    assertThat(switchOver(importer, "one").getStep()).isEqualTo(Step.SUCCEEDED);
    LeaseTimeToLiveRequest question = LeaseTimeToLiveRequest.newBuilder().setID(8).build();
    assertThat(LeaseGrpc.newBlockingStub(target.channel).leaseTimeToLive(question).getTTL())
        .isGreaterThan(
            LeaseGrpc.newBlockingStub(etcd.channel).leaseTimeToLive(question).getTTL() + 3);
    importer.await(_ -> !holds(target, "last"));
  }

  private static boolean holds(OneSide side, String key) {
    return KVGrpc.newBlockingStub(side.channel)
            .range(
                RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setSerializable(true)
                    .build())
            .getCount()
        > 0;
  }

  private RealEtcd startEtcd(String... flags) throws Exception {
    return closing(
        RealEtcd.startAt(
            directory,
            etcdUrl,
            peerUrl,
            Stream.concat(Stream.of("--bcrypt-cost=4"), Stream.of(flags)).toArray(String[]::new)));
  }

  private HelperProcess<ImportReport> follow(String... flags) throws Exception {
    Path home = directory.resolve("importer");
    Files.writeString(directory.resolve("username"), "root");
    Files.writeString(directory.resolve("password"), "pw\n");
    HelperProcess<ImportReport> importer =
        closing(
            new HelperProcess<>(
                home,
                ImportReport.getDefaultInstance(),
                Stream.concat(
                        Stream.of(
                            "import",
                            "--etcd-endpoints=" + etcdUrl,
                            "--endpoints=" + targetUrl,
                            "--directory=" + home,
                            "--etcd-credentials=" + directory,
                            "--credentials=" + directory),
                        Stream.of(flags))
                    .toList()));
    importer.await(report -> report.getPhase() == Phase.SNAPSHOT_SAVED);
    etcd.draw(requests, 100); // with compactions, before there is anybody to take it
    startTarget(home.resolve("snapshot.db"));
    awaitLevel(importer);
    return importer;
  }

  private void startTarget(Path snapshot) throws Exception {
    String targetPeerUrl = FreePorts.url();
    List<String> flags =
        List.of(
            "--listen-client-urls=" + targetUrl,
            "--advertise-client-urls=" + targetUrl,
            "--listen-peer-urls=" + targetPeerUrl,
            "--initial-advertise-peer-urls=" + targetPeerUrl,
            "--initial-cluster=m1=" + targetPeerUrl);
    MemberProcess member =
        closing(new MemberProcess("m1", directory.resolve("m1"), targetPort, flags));
    List<String> arguments =
        List.of("restore", "--from=" + snapshot, "--importing", "--name=m1", flags.getLast());
    try (StoreProcess restore =
        new StoreProcess("restore", directory.resolve("restore.log"), arguments)) {
      restore.start("--data-dir=" + member.data());
      assertThat(restore.awaitExit()).as(restore.log()).isZero();
    }
    member.start();
    // With authentication enabled, the member rejects an anonymous status request.
    member.await("to serve", () -> member.log().contains("ready to serve client requests"));
  }

  private void awaitLevel(HelperProcess<ImportReport> importer) throws Exception {
    long revision =
        MaintenanceGrpc.newBlockingStub(etcd.channel)
            .status(StatusRequest.getDefaultInstance())
            .getHeader()
            .getRevision();
    importer.await(report -> report.getTargetRevision() >= revision);
  }

  /// Every other one with a lease, the rest as a range.
  private void deleteMoreKeysThanARequestCanName() throws IOException {
    etcd.ask("LeaseGrant ID: 77 TTL: 600");
    for (int first = 0; first < 5000; first += 100) {
      TxnRequest.Builder puts = TxnRequest.newBuilder();
      for (int key = first; key < first + 100; key++) {
        puts.addSuccessBuilder()
            .getRequestPutBuilder()
            .setKey(ByteString.copyFromUtf8("#%01000d".formatted(key)))
            .setLease(key % 2 * 77L);
      }
      var _ = KVGrpc.newBlockingStub(etcd.channel).txn(puts.build());
    }
    etcd.ask("LeaseRevoke ID: 77");
    assertThat(etcd.ask("DeleteRange key: '#0' range_end: '#1'")).contains("2500");
  }

  private static Switch switchOver(HelperProcess<ImportReport> importer, String name)
      throws Exception {
    importer.await(report -> report.getPhaseValue() >= Phase.FOLLOWING_VALUE);
    importer.request(name, "secret");
    return importer
        .await(report ->
            report.getLastSwitch().getRequest().equals(name)
                && report.getLastSwitch().getStepValue() >= Step.SUCCEEDED_VALUE)
        .getLastSwitch();
  }

  private void requireMoved(HelperProcess<ImportReport> importer) throws Exception {
    importer.await(report -> report.getPhase() == Phase.FINISHED);
    assertThat(target.content()).isEqualTo(etcd.content());
    assertThat(members()).hasSize(1);
    assertThat(etcd.ask(WRITE)).contains("corrupt");
    assertThat(target.ask(WRITE)).contains("revision");
  }

  private List<Member> members() {
    return ClusterGrpc.newBlockingStub(etcd.channel)
        .memberList(MemberListRequest.getDefaultInstance())
        .getMembersList();
  }
}
