package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.ImportReport.Phase;
import io.coxswain.api.migration.Switch;
import io.coxswain.api.migration.Switch.Step;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.RealEtcd;
import io.coxswain.harness.SingleMember;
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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The importer as a process between a real etcd and a member.
@Timeout(600)
abstract class ImportFixture {
  static final String WRITE = "Put key: 'probe'";

  @TempDir Path directory;
  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private final String etcdUrl = FreePorts.url();
  private final String peerUrl = FreePorts.url();
  private final int targetPort = FreePorts.one();
  private final String targetUrl = FreePorts.url(targetPort);
  final OneSide etcd = closing(new OneSide(etcdUrl));
  final OneSide target = closing(new OneSide(targetUrl));
  final RandomRequests requests = new RandomRequests(Seeds.asked(1).findFirst().orElseThrow());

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

  static boolean holds(OneSide side, String key) {
    return KVGrpc.newBlockingStub(side.channel)
            .range(
                RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setSerializable(true)
                    .build())
            .getCount()
        > 0;
  }

  SingleMember startEtcd(String... flags) throws Exception {
    return closing(
        RealEtcd.startAt(
            directory,
            etcdUrl,
            peerUrl,
            Stream.concat(Stream.of("--bcrypt-cost=4"), Stream.of(flags)).toArray(String[]::new)));
  }

  HelperProcess<ImportReport> follow(String... flags) throws Exception {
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

  void awaitLevel(HelperProcess<ImportReport> importer) throws Exception {
    long revision =
        MaintenanceGrpc.newBlockingStub(etcd.channel)
            .status(StatusRequest.getDefaultInstance())
            .getHeader()
            .getRevision();
    importer.await(report -> report.getTargetRevision() >= revision);
  }

  /// Every other one with a lease, the rest as a range.
  void deleteMoreKeysThanARequestCanName() throws IOException {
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

  static Switch switchOver(HelperProcess<ImportReport> importer, String name) throws Exception {
    importer.await(report -> report.getPhaseValue() >= Phase.FOLLOWING_VALUE);
    importer.request(name, "secret");
    return importer
        .await(report ->
            report.getLastSwitch().getRequest().equals(name)
                && report.getLastSwitch().getStepValue() >= Step.SUCCEEDED_VALUE)
        .getLastSwitch();
  }

  void requireMoved(HelperProcess<ImportReport> importer) throws Exception {
    importer.await(report -> report.getPhase() == Phase.FINISHED);
    assertThat(target.content()).isEqualTo(etcd.content());
    assertThat(members()).hasSize(1);
    assertThat(etcd.ask(WRITE)).contains("corrupt");
    assertThat(target.ask(WRITE)).contains("revision");
  }

  List<Member> members() {
    return ClusterGrpc.newBlockingStub(etcd.channel)
        .memberList(MemberListRequest.getDefaultInstance())
        .getMembersList();
  }
}
