package io.coxswain.server.sim.features;

import static io.coxswain.server.sim.model.AuthModel.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantMode;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.DefragmentRequest;
import io.coxswain.api.etcd.DowngradeRequest;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.HashRequest;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MemberPromoteRequest;
import io.coxswain.api.etcd.MemberRemoveRequest;
import io.coxswain.api.etcd.MemberUpdateRequest;
import io.coxswain.api.etcd.MoveLeaderRequest;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.limits.tenant.TenantFixtures;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.cluster.Mark;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.sim.cluster.SimulatedHost;
import io.coxswain.server.sim.model.TenantModel;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.server.statemachine.contract.Membership.Change;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Random requests of the Maintenance and Cluster services, changes of tenants, and raises of the feature level.
final class AdminRequests {
  private static final long ALARM_NANOS_MAX = 1_000_000_000L;

  /// No member has this ID, so the alarms of a full disk are left to the members.
  private static final long ALARM_OWNER = 7;

  private final Session session;
  private final SimulatedCluster cluster;
  private final CheckedClient client;
  private final SeededRandomness random;

  /// By the compacted revision and the hashed one.
  private final Map<List<Long>, Integer> hashes = new HashMap<>();

  AdminRequests(Session session) {
    this.session = session;
    this.cluster = session.cluster();
    this.client = session.client();
    this.random = session.random();
  }

  void send() {
    String user = session.administrator();
    switch (random.below(9)) {
      case 0 ->
          client.call(
              user,
              MaintenanceGrpc.getStatusMethod(),
              StatusRequest.getDefaultInstance(),
              status ->
                  assertThat(status.getRaftAppliedIndex())
                      .isLessThanOrEqualTo(session.model().log().index()));
      case 1 ->
          client.call(
              user, MaintenanceGrpc.getDefragmentMethod(), DefragmentRequest.getDefaultInstance());
      case 2 ->
          client.call(user, MaintenanceGrpc.getHashMethod(), HashRequest.getDefaultInstance());
      case 3 -> compareHashes(user);
      case 4 ->
          client.call(
              user,
              MaintenanceGrpc.getDowngradeMethod(),
              DowngradeRequest.newBuilder()
                  .setActionValue(random.below(3))
                  .setVersion("3.6")
                  .build());
      case 5 ->
          client.call(
              user,
              ClusterGrpc.getMemberListMethod(),
              MemberListRequest.newBuilder().setLinearizable(random.chance(0.5)).build(),
              list ->
                  assertThat(list.getMembersList())
                      .flatMap(each -> each.getPeerURLsList())
                      .doesNotHaveDuplicates());
      case 6 ->
          cluster.leader().filter(_ -> random.chance(0.3)).ifPresent(this::moveLeaderOrUpdate);
      default ->
          client.call(
              user,
              MaintenanceGrpc.getAlarmMethod(),
              AlarmRequest.newBuilder()
                  .setActionValue(random.below(3))
                  .setAlarmValue(random.below(3))
                  .setMemberID(ALARM_OWNER)
                  .build());
    }
  }

  private void compareHashes(String user) {
    HashKVRequest request = HashKVRequest.newBuilder().setRevision(session.revision()).build();
    for (int i = 0; i < 2; i++) {
      client.call(
          user,
          MaintenanceGrpc.getHashKVMethod(),
          request,
          response ->
              assertThat(response.getHash())
                  .as("the hash of a revision")
                  .isEqualTo(
                      hashes.computeIfAbsent(
                          List.of(response.getCompactRevision(), response.getHashRevision()),
                          _ -> response.getHash())));
    }
  }

  private void moveLeaderOrUpdate(SimulatedHost leader) {
    List<Membership.Member> members = leader.core().orElseThrow().membership().current().members();
    if (members.isEmpty()) {
      return;
    }
    Membership.Member target = random.oneOf(members);
    if (session.has(Feature.MEMBERSHIP_CHANGES) && random.chance(0.5)) {
      change(new Change.UpdatePeerUrls(target.id(), target.peerUrls()), () -> {});
    } else {
      leader.mayHandOver(Duration.ofMinutes(1));
      client.call(
          leader,
          ROOT,
          MaintenanceGrpc.getMoveLeaderMethod(),
          MoveLeaderRequest.newBuilder().setTargetID(target.id()).build(),
          _ -> cluster.count(Mark.LEAD_TRANSFERRED));
    }
  }

  /// Requests a membership change, and requires the response to show it.
  void change(Change change, Runnable onSuccess) {
    Consumer<Boolean> shown =
        isShown -> {
          assertThat(isShown).as("the response shows %s", change).isTrue();
          onSuccess.run();
        };
    switch (change) {
      case Change.Add(List<String> urls, boolean learner) ->
          client.call(
              ROOT,
              ClusterGrpc.getMemberAddMethod(),
              MemberAddRequest.newBuilder().addAllPeerURLs(urls).setIsLearner(learner).build(),
              added ->
                  shown.accept(
                      added.getMember().getPeerURLsList().equals(urls)
                          && added.getMember().getIsLearner() == learner));
      case Change.Promote(long id) ->
          client.call(
              ROOT,
              ClusterGrpc.getMemberPromoteMethod(),
              MemberPromoteRequest.newBuilder().setID(id).build(),
              after ->
                  shown.accept(
                      after.getMembersList().stream()
                          .anyMatch(each -> each.getID() == id && !each.getIsLearner())));
      case Change.Remove(long id) ->
          client.call(
              ROOT,
              ClusterGrpc.getMemberRemoveMethod(),
              MemberRemoveRequest.newBuilder().setID(id).build(),
              after ->
                  shown.accept(
                      after.getMembersList().stream().noneMatch(each -> each.getID() == id)));
      case Change.UpdatePeerUrls(long id, List<String> urls) ->
          client.call(
              ROOT,
              ClusterGrpc.getMemberUpdateMethod(),
              MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(urls).build(),
              after ->
                  shown.accept(
                      after.getMembersList().stream()
                          .anyMatch(
                              each -> each.getID() == id && each.getPeerURLsList().equals(urls))));
    }
  }

  /// Disarms the alarms of [#send] until the run ends, because a delayed request can raise one at any time.
  void keepDisarming() {
    for (AlarmMember alarm : session.state().alarms()) {
      if (alarm.getMemberID() == ALARM_OWNER) {
        session.propose(
            RequestKind.ALARM,
            AlarmRequest.newBuilder()
                .setAction(AlarmAction.DEACTIVATE)
                .setMemberID(ALARM_OWNER)
                .setAlarm(alarm.getAlarm())
                .build());
      }
    }
    cluster.world().after(1 + random.below(ALARM_NANOS_MAX), this::keepDisarming);
  }

  /// Sets or removes a tenant. Prefixes nest, and the limits lie near the usage.
  void changeTenant() {
    String name = "t" + random.below(3);
    Tenant.Builder tenant =
        TenantFixtures.tenant(name, random.chance(0.2) ? "x/" : random.oneOf(Session.PREFIXES))
            .setMode(
                random.chance(0.2)
                    ? TenantMode.TENANT_MODE_OBSERVE
                    : TenantMode.TENANT_MODE_ENFORCE);
    long used = new TenantModel(tenant.build(), Long.MAX_VALUE).bytes(session.state().keys());
    long room = session.has(Feature.LARGE_VALUES) ? 10L * LargeValues.BYTES : 10_000;
    tenant
        .getLimitsBuilder()
        .setBytes(random.chance(0.5) ? used + random.below(room) : 0)
        .setKeys(random.below(8));
    if (random.chance(0.6)) {
      tenant
          .addUsers(random.oneOf(Session.USERS))
          .getLimitsBuilder()
          .setLeases(random.below(3))
          .setWatchers(random.below(3));
    }
    TenantChange.Builder change = TenantChange.newBuilder();
    session.propose(
        RequestKind.TENANT,
        (random.chance(0.25) ? change.setDelete(name) : change.setPut(tenant)).build());
  }

  /// Raises the feature level to any higher one.
  void raiseLevel() {
    List<FeatureLevel> higher =
        Stream.of(FeatureLevel.values())
            .filter(level -> level.number() > session.state().level())
            .toList();
    if (!higher.isEmpty()) {
      FeatureLevel wanted = random.oneOf(higher);
      cluster.call(
          cluster.anyHost(),
          member -> member.levels().raise(wanted),
          (level, _) -> {
            if (level != null) {
              assertThat(level).isGreaterThanOrEqualTo(wanted);
              session.model().upgraded();
              cluster.count(Mark.LEVEL_RAISED_AFTER_UPGRADE);
            }
          });
    }
  }
}
