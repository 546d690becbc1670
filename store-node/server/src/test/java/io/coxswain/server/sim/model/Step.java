package io.coxswain.server.sim.model;

import static io.coxswain.server.base.fault.RequestFailed.rejectIf;

import com.google.protobuf.Message;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AlarmRequest.AlarmAction;
import io.coxswain.api.etcd.AlarmResponse;
import io.coxswain.api.etcd.AlarmType;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.EmptyResponse;
import io.coxswain.api.etcd.LeaseCheckpointRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.membership.ClusterMemberAttrSetRequest;
import io.coxswain.api.membership.ClusterVersionSetRequest;
import io.coxswain.api.raftpb.FeatureLevelChange;
import io.coxswain.api.raftpb.TenantChange;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.version.FeatureLevel;
import io.coxswain.server.statemachine.contract.Caller;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// One applied request, with its result and the state after it.
public record Step(Caller caller, Message request, Reply reply, StateModel state) {
  /// An entry that changes nothing that the model holds.
  static Step idle(StateModel state) {
    Message nothing = EmptyResponse.getDefaultInstance();
    return new Step(
        Caller.MEMBER, nothing, new Reply.Success(state.keys().revision(), nothing), state);
  }

  /// @param before the newest state of its history
  public static Step apply(StateModel before, Caller caller, Message request) {
    try {
      rejectIf(before.isRaised(AlarmType.CORRUPT) && changesData(request), WireError.CORRUPT);
      rejectIf(before.alarmRejects(request), WireError.NO_SPACE);
      new AccessModel(before, caller).require(request);
      Draft next = new Draft(before, caller.user());
      Message response = next.apply(request);
      return new Step(
          caller, request, new Reply.Success(next.keys.revision(), response), next.build());
    } catch (RequestFailed failed) {
      return new Step(caller, request, new Reply.Failure(failed.error()), before);
    }
  }

  private static boolean changesData(Message request) {
    return switch (request) {
      case PutRequest _,
          DeleteRangeRequest _,
          TxnRequest _,
          CompactionRequest _,
          LeaseGrantRequest _,
          LeaseRevokeRequest _ ->
          true;
      default -> false;
    };
  }

  @Override
  public String toString() {
    return "%s by %s: %s".formatted(Reply.describe(request), caller, reply);
  }

  /// The next state while it is being computed.
  private static final class Draft {
    private final StateModel before;
    private final String user;
    private final Map<Long, String> leases;
    private final Set<AlarmMember> alarms;
    private KeyModel keys;
    private AuthModel auth;
    private Map<String, TenantModel> tenants;
    private int level;

    Draft(StateModel before, String user) {
      this.before = before;
      this.user = user;
      leases = new TreeMap<>(before.leases());
      alarms = new LinkedHashSet<>(before.alarms());
      keys = before.keys();
      auth = before.auth();
      tenants = before.tenants();
      level = before.level();
    }

    StateModel build() {
      return new StateModel(keys, leases, auth, tenants, alarms, level);
    }

    Message apply(Message request) {
      switch (request) {
        case PutRequest _, DeleteRangeRequest _, TxnRequest _ -> {
          return write(request);
        }
        case AlarmRequest alarm -> {
          return AlarmResponse.newBuilder().addAllAlarms(alarm(alarm)).build();
        }
        case LeaseGrantRequest grant -> grant(grant);
        case LeaseRevokeRequest revoke -> revoke(revoke.getID());
        case CompactionRequest compaction -> keys = keys.compact(compaction.getRevision());
        case TenantChange change -> tenants = TenantModel.after(tenants, change, keys);
        case FeatureLevelChange change -> {
          level = Math.max(level, change.getLevel());
          keys = keys.skip(change.getBumpRevision());
        }
        case LeaseCheckpointRequest _,
            ClusterVersionSetRequest _,
            ClusterMemberAttrSetRequest _ -> {}
        default -> auth = auth.after(request);
      }
      return EmptyResponse.getDefaultInstance();
    }

    private Message write(Message request) {
      TxnModel txn = new TxnModel(keys);
      txn.check(request, leases.keySet());
      rejectIf(before.tenantRejects(user, request), WireError.NO_SPACE);
      Message response = txn.run(request);
      keys = txn.keys();
      return response;
    }

    private void grant(LeaseGrantRequest grant) {
      rejectIf(leases.containsKey(grant.getID()), WireError.LEASE_EXIST);
      rejectIf(before.tenantRejects(user, grant), WireError.NO_SPACE);
      boolean storesOwner = level >= FeatureLevel.TWO.number() || !tenants.isEmpty();
      leases.put(grant.getID(), storesOwner ? user : "");
    }

    private void revoke(long lease) {
      rejectIf(leases.remove(lease) == null, WireError.LEASE_NOT_FOUND);
      TxnModel txn = new TxnModel(keys);
      keys.keysOf(lease).forEach(txn::delete);
      keys = txn.keys();
    }

    private List<AlarmMember> alarm(AlarmRequest request) {
      AlarmMember named =
          AlarmMember.newBuilder()
              .setMemberID(request.getMemberID())
              .setAlarm(request.getAlarm())
              .build();
      boolean anyType = request.getAlarm() == AlarmType.NONE;
      if (request.getAction() == AlarmAction.GET) {
        return alarms.stream()
            .filter(each -> anyType || each.getAlarm() == request.getAlarm())
            .sorted(
                Comparator.comparing(AlarmMember::getAlarm)
                    .thenComparing(AlarmMember::getMemberID, Long::compareUnsigned))
            .toList();
      }
      if (request.getAction() == AlarmAction.ACTIVATE && !anyType) {
        alarms.add(named);
        return List.of(named);
      }
      return alarms.remove(named) ? List.of(named) : List.of();
    }
  }
}
