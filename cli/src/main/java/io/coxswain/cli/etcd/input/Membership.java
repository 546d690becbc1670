package io.coxswain.cli.etcd.input;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.Member;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MemberListResponse;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.StatusResponse;
import io.coxswain.cli.cluster.EndpointCluster;
import io.coxswain.cli.cluster.Members.Address;
import io.coxswain.cli.cluster.Reply;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.client.Failures;
import io.coxswain.client.MemberCall;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// etcd's member list and alarms. A member answers both requests from its memory, without a quorum.
///
/// @param members empty if no endpoint gave the list
/// @param gap what is missing and why, or empty
record Membership(List<Member> members, List<String> alarms, boolean usesAuth, String gap) {
  static final Membership UNKNOWN = new Membership(List.of(), List.of(), false, "");

  private static final String NEEDS_LOGIN =
      "etcd requires a login for %s. Add --user NAME:PASSWORD of a user with the root role.";

  /// Logs in only if etcd demands it, and then once, because etcd appends each login to its Raft log.
  ///
  /// @param endpoints the endpoints to try, in this order
  static Membership fetch(EndpointCluster cluster, List<Address> endpoints, Duration timeout) {
    String failure = "";
    try (EndpointCluster anonymous = cluster.withoutLogin()) {
      for (Address endpoint : endpoints) {
        Reply<Membership> reply =
            anonymous
                .members()
                .sendReadOnly(List.of(endpoint), member -> request(member, timeout))
                .getFirst();
        if (reply.response().isPresent()) {
          Membership found = reply.response().get();
          return found.usesAuth && cluster.hasPassword()
              ? logIn(cluster, endpoint, timeout, found)
              : found;
        }
        failure = reply.failure();
      }
    }
    return new Membership(
        List.of(), List.of(), false, "The member list is not available: %s.".formatted(failure));
  }

  private static Membership logIn(
      EndpointCluster cluster, Address endpoint, Duration timeout, Membership anonymous) {
    Reply<Membership> reply = cluster.members().send(endpoint, member -> request(member, timeout));
    if (reply.failure().contains(WireError.AUTH_FAILED.text())) {
      throw new UserError("etcd rejected the login: the user name or the password is wrong.");
    }
    return reply
        .response()
        .map(found -> new Membership(found.members, found.alarms, true, found.gap))
        .orElseGet(() ->
            new Membership(
                anonymous.members,
                List.of(),
                true,
                "The login failed, as it does without a quorum, so members or alarms may be missing: %s."
                    .formatted(reply.failure())));
  }

  private static Membership request(Channel member, Duration timeout) throws IOException {
    Optional<MemberListResponse> list =
        MemberCall.of(
                ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance(), timeout)
            .emptyOnError(Membership::needsLogin)
            .execute(member);
    if (list.isEmpty()) {
      return new Membership(List.of(), List.of(), true, NEEDS_LOGIN.formatted("its member list"));
    }
    List<Member> members = list.get().getMembersList();
    try {
      // The Alarm request would append an entry to the Raft log.
      StatusResponse status =
          MemberCall.of(
                  MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), timeout)
              .execute(member);
      String errors = String.join(" ", status.getErrorsList());
      return new Membership(
          members, Stream.of("NOSPACE", "CORRUPT").filter(errors::contains).toList(), false, "");
    } catch (StatusRuntimeException failed) {
      String gap =
          needsLogin(failed)
              ? NEEDS_LOGIN.formatted("its alarms")
              : "The alarms are not available: %s.".formatted(Failures.describe(failed));
      return new Membership(members, List.of(), needsLogin(failed), gap);
    }
  }

  private static boolean needsLogin(Throwable failed) {
    return Failures.hasWireError(failed, WireError.USER_EMPTY)
        || Failures.hasWireError(failed, WireError.PERMISSION_DENIED);
  }
}
