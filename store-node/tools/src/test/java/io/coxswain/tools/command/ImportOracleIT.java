package io.coxswain.tools.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.migration.ImportGrpc;
import io.coxswain.api.migration.ImportReport;
import io.coxswain.api.migration.ImportRequest;
import io.coxswain.api.migration.Switch.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/// An import that copies the data as a client of etcd.
class ImportOracleIT extends ImportFixture {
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
}
