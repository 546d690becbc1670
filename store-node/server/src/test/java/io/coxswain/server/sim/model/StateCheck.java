package io.coxswain.server.sim.model;

import static io.coxswain.server.sim.model.KeyHistory.UNBOUNDED;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.AuthRoleGetRequest;
import io.coxswain.server.cluster.state.AppliedState;
import io.coxswain.server.statemachine.auth.AuthReads;
import io.coxswain.server.storage.mvcc.RangeQuery;
import io.coxswain.server.storage.mvcc.TenantSpace;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;

/// Compares the whole state of a member or a backup with the model.
///
/// @param subject names the state in a failure
public record StateCheck(String subject, AppliedState actual, StateModel expected) {
  public void requireEqual(int leaseCount, LongFunction<List<ByteString>> keysOfLease) {
    KeyModel keys = expected.keys();
    require("revision", actual.currentRevision(), keys.revision());
    require("compacted revision", actual.compactedRevision(), Math.max(0, keys.compacted()));
    require("keys", actual.range(RangeQuery.ofRange(UNBOUNDED, UNBOUNDED)).keyValues(), keys.all());
    require("alarms", Set.copyOf(actual.alarms()), expected.alarms());
    require(
        "feature level", actual.appliedMetadata().features().level().number(), expected.level());
    require("number of leases", leaseCount, expected.leases().size());
    for (long lease : expected.leases().keySet()) {
      require("keys of lease " + lease, keysOfLease.apply(lease), keys.keysOf(lease));
    }
    requireUsers();
    requireTenants();
  }

  private void requireUsers() {
    AuthReads auth = actual.auth();
    AuthModel model = expected.auth();
    require("authentication", auth.isEnabled(), model.isEnabled());
    require("auth revision", auth.revision(), model.revision());
    require("users", auth.users().getUsersList(), List.copyOf(model.users.keySet()));
    require("roles", auth.roles().getRolesList(), List.copyOf(model.roles.keySet()));
    model.users.forEach((name, account) -> {
      AuthReads.Password password = auth.password(name).orElseThrow();
      List<String> roles = auth.rolesOf(name).stream().map(ByteString::toStringUtf8).toList();
      require(
          "user " + name,
          new AuthModel.Account(password.hash(), password.noPassword(), roles),
          account);
    });
    model.roles.forEach((name, permissions) ->
        require(
            "role " + name,
            auth.role(AuthRoleGetRequest.newBuilder().setRole(name).build()).getPermList(),
            permissions));
  }

  private void requireTenants() {
    TenantSpace space = actual.tenantSpace();
    require(
        "tenants",
        List.copyOf(space.tenants().all()),
        expected.tenants().values().stream().map(TenantModel::tenant).toList());
    expected
        .tenants()
        .forEach((name, model) -> {
          TenantSpace.Usage usage = space.usageOf(model.tenant());
          require(
              "keys of tenant " + name, usage.keys(), (long) model.keys(expected.keys()).size());
          require("bytes of tenant " + name, usage.bytes(), model.bytes(expected.keys()));
          require(
              "leases of tenant " + name,
              actual.leaseCount(model.tenant()),
              model.leases(expected.leases()));
        });
  }

  private <T> void require(String part, T found, T wanted) {
    if (!found.equals(wanted)) {
      throw new AssertionError(
          "%s differs from the model at entry %d: %s%nexpected %.2000s%nbut was %.2000s"
              .formatted(subject, actual.appliedMetadata().index(), part, wanted, found));
    }
  }
}
