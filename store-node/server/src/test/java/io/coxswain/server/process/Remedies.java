package io.coxswain.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.api.etcd.MemberPromoteRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import java.util.stream.Stream;

/// Steps that error messages and runbooks name.
final class Remedies {
  private Remedies() {}

  /// Starts a member that must exit with a message.
  static void requireExit(MemberProcess member, String message, String... flags) throws Exception {
    int earlier = member.log().length();
    member.start(flags);
    assertThat(member.awaitExit()).isOne();
    assertThat(member.log().substring(earlier)).contains(message);
  }

  /// Adds a member as a learner, starts it with an empty data directory, and promotes it.
  static void rejoin(
      ProcessCluster cluster, MemberProcess through, MemberProcess member, String... flags)
      throws Exception {
    member.kill();
    member.wipe();
    MemberAddRequest add =
        MemberAddRequest.newBuilder()
            .addPeerURLs(cluster.peerUrl(member.name()))
            .setIsLearner(true)
            .build();
    long id = through.cluster().memberAdd(add).getMember().getID();
    member.start(
        Stream.concat(Stream.of("--initial-cluster-state=existing"), Stream.of(flags))
            .toArray(String[]::new));
    MemberPromoteRequest promote = MemberPromoteRequest.newBuilder().setID(id).build();
    through.await(
        "to promote the learner", () -> through.cluster().memberPromote(promote).hasHeader());
    member.await("to serve", () -> member.readIndex() > 0);
  }

  /// `etcdctl alarm disarm`.
  static void disarm(MemberProcess member) {
    for (AlarmMember alarm : member.alarms()) {
      var _ =
          member
              .maintenance()
              .alarm(
                  AlarmRequest.newBuilder()
                      .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                      .setMemberID(alarm.getMemberID())
                      .setAlarm(alarm.getAlarm())
                      .build());
    }
  }
}
