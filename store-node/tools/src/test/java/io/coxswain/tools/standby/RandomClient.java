package io.coxswain.tools.standby;

import static io.coxswain.server.statemachine.apply.StateWorld.bytes;
import static io.coxswain.server.statemachine.apply.StateWorld.putOf;

import io.coxswain.api.admin.Tenant;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.server.statemachine.apply.LoggedState;
import java.util.Random;

/// Sends random requests whose effect depends on everything that a standby must track: users, tenants, alarms and the timing.
final class RandomClient {
  private final Random random;

  RandomClient(Random random) {
    this.random = random;
  }

  /// Returns whether a put was accepted.
  boolean send(LoggedState cluster) {
    InternalRaftRequest.Builder request = InternalRaftRequest.newBuilder();
    long lease = 1L + random.nextInt(4);
    switch (random.nextInt(16)) {
      case 0 -> request.getDeleteRangeBuilder().setKey(bytes(key())).setRangeEnd(bytes(key()));
      case 1 -> request.getCompactionBuilder().setRevision(cluster.revision() - random.nextInt(9));
      case 2, 3 -> request.getLeaseGrantBuilder().setID(lease).setTTL(1);
      case 4 -> request.getLeaseRevokeBuilder().setID(lease);
      case 5 -> {
        cluster.retime(random.nextLong(500, 6000), random.nextInt(3) == 0);
        return false;
      }
      case 6 -> alarm(request.getAlarmBuilder());
      case 7 -> changeUsers(request);
      case 8 -> changeTenants(request.getCoxswainTenantBuilder());
      default -> {
        request.setPut(
            putOf(key(), "v" + random.nextInt(1000)).setLease(random.nextInt(4) == 0 ? lease : 0));
      }
    }
    if (random.nextInt(4) == 0) {
      request.getHeaderBuilder().setUsername("ann").setAuthRevision(cluster.authRevision());
    }
    return cluster.propose(request) && request.hasPut();
  }

  /// Mostly disarms, so that writes continue.
  private void alarm(AlarmRequest.Builder alarm) {
    alarm
        .setMemberID(1)
        .setAlarm(random.nextInt(4) == 0 ? AlarmType.CORRUPT : AlarmType.NOSPACE)
        .setAction(
            random.nextInt(5) == 0
                ? AlarmRequest.AlarmAction.ACTIVATE
                : AlarmRequest.AlarmAction.DEACTIVATE);
  }

  static void disarm(LoggedState cluster) {
    setAlarm(cluster, AlarmType.NOSPACE, false);
    setAlarm(cluster, AlarmType.CORRUPT, false);
  }

  static void setAlarm(LoggedState cluster, AlarmType type, boolean active) {
    InternalRaftRequest.Builder request = InternalRaftRequest.newBuilder();
    request
        .getAlarmBuilder()
        .setMemberID(1)
        .setAlarm(type)
        .setAction(
            active ? AlarmRequest.AlarmAction.ACTIVATE : AlarmRequest.AlarmAction.DEACTIVATE);
    cluster.propose(request);
  }

  static void compact(LoggedState cluster) {
    InternalRaftRequest.Builder request = InternalRaftRequest.newBuilder();
    request.getCompactionBuilder().setRevision(cluster.revision());
    cluster.propose(request);
  }

  private void changeUsers(InternalRaftRequest.Builder request) {
    String user = random.nextBoolean() ? "root" : "ann";
    switch (random.nextInt(5)) {
      case 0 -> request.getAuthUserAddBuilder().setName(user).setHashedPassword("YQ==");
      case 1 -> request.getAuthRoleAddBuilder().setName("root");
      case 2 -> request.getAuthUserGrantRoleBuilder().setUser(user).setRole("root");
      case 3 -> request.getAuthUserRevokeRoleBuilder().setName("ann").setRole("root");
      default -> request.getAuthEnableBuilder();
    }
  }

  private void changeTenants(TenantChange.Builder change) {
    if (random.nextInt(3) == 0) {
      change.setDelete("t");
    } else {
      Tenant.Builder tenant =
          change.getPutBuilder().setName("t").setWeight(1).addPrefixes(bytes("k"));
      tenant.getLimitsBuilder().setKeys(2 + random.nextInt(5));
    }
  }

  private String key() {
    return "k" + random.nextInt(8);
  }
}
