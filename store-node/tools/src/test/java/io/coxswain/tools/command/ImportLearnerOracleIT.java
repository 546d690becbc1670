package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.etcd.MemberPromoteRequest;
import io.coxswain.api.migration.ImportGrpc;
import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.Switch.Step;
import io.coxswain.harness.FreePorts;
import io.coxswain.harness.SingleMember;
import java.util.List;
import org.junit.jupiter.api.Test;

/// An import that follows etcd as a learner.
class ImportLearnerOracleIT extends ImportFixture {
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
    awaitLevel(importer); // On busy cores, this backlog can outlast a switchover's deadline.
    assertThat(etcd.ask("Put key: 'last'")).contains("revision");
    assertThat(switchOver(importer, "one").getStep()).as(importer.log()).isEqualTo(Step.SUCCEEDED);
    target.logIn("bob");
    target.logIn("root");
    requireMoved(importer);
  }

  @Test
  void aPromotedLearnerKeepsEtcdsQuorumAndSaysSo() throws Exception {
    SingleMember member = startEtcd();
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
}
