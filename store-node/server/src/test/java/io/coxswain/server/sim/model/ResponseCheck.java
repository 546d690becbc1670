package io.coxswain.server.sim.model;

import com.google.protobuf.Message;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthRoleGetRequest;
import io.coxswain.api.etcd.AuthRoleListRequest;
import io.coxswain.api.etcd.AuthStatusRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserChangePasswordRequest;
import io.coxswain.api.etcd.AuthUserGetRequest;
import io.coxswain.api.etcd.AuthUserListRequest;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.DefragmentRequest;
import io.coxswain.api.etcd.DowngradeRequest;
import io.coxswain.api.etcd.EmptyResponse;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.HashRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrantResponse;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.LeaseKeepAliveResponse;
import io.coxswain.api.etcd.LeaseLeasesRequest;
import io.coxswain.api.etcd.LeaseLeasesResponse;
import io.coxswain.api.etcd.LeaseStatus;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.LeaseTimeToLiveResponse;
import io.coxswain.api.etcd.MemberAddRequest;
import io.coxswain.api.etcd.MemberListRequest;
import io.coxswain.api.etcd.MemberPromoteRequest;
import io.coxswain.api.etcd.MemberRemoveRequest;
import io.coxswain.api.etcd.MemberUpdateRequest;
import io.coxswain.api.etcd.MoveLeaderRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.statemachine.txn.ReadOnlyTxn;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Checks the result of one call against the states that the cluster had while the call was open.
///
/// @param user empty for a client without a token
/// @param local the steps from the called member's state at the start of the call
/// @param current the steps from the last committed entry at the start of the call
public record ResponseCheck(String user, Message request, List<Step> local, List<Step> current) {
  public void require(Reply reply) {
    if (!isDenial(reply) && !(isAllowed() && explains(reply))) {
      throw new AssertionError(
          "the model cannot explain a response to %s%n%s by '%s'%nwas %s%nlog: %.4000s"
              .formatted(
                  request.getDescriptorForType().getName(),
                  Reply.describe(request),
                  user,
                  reply,
                  current));
    }
  }

  private boolean isDenial(Reply reply) {
    return reply instanceof Reply.Failure(WireError error)
        && any(local, state -> state.denial(user, request).equals(Optional.of(error)));
  }

  private boolean isAllowed() {
    return any(local, state -> state.denial(user, request).isEmpty());
  }

  private boolean explains(Reply reply) {
    return switch (request) {
      case RangeRequest range -> isRead(range.getSerializable() ? local : current, reply);
      case TxnRequest txn when ReadOnlyTxn.isReadOnly(txn) ->
          isRead(ReadOnlyTxn.isSerializable(txn) ? local : current, reply);
      case AuthStatusRequest _,
          AuthUserGetRequest _,
          AuthUserListRequest _,
          AuthRoleGetRequest _,
          AuthRoleListRequest _ ->
          isRead(current, reply);
      case AuthenticateRequest login -> any(current, state -> isLogin(state.auth(), login, reply));
      case LeaseKeepAliveRequest _, LeaseTimeToLiveRequest _, LeaseLeasesRequest _ ->
          reply instanceof Reply.Success success && isLeaseRead(success.body());
      // The model holds no members or hashes. The callers check these results.
      case MemberAddRequest _,
          MemberRemoveRequest _,
          MemberUpdateRequest _,
          MemberPromoteRequest _,
          MemberListRequest _,
          MoveLeaderRequest _,
          StatusRequest _,
          HashRequest _,
          SnapshotRequest _ ->
          true;
      case HashKVRequest hash ->
          any(local, state -> isHash(state.keys(), hash.getRevision(), reply));
      case DefragmentRequest _ -> reply instanceof Reply.Success;
      case DowngradeRequest downgrade ->
          downgrade.getAction() == DowngradeRequest.DowngradeAction.CANCEL
              ? reply instanceof Reply.Success
              : fails(reply, WireError.INVALID_DOWNGRADE_TARGET_VERSION);
      default ->
          current.stream().skip(1).anyMatch(step -> isWrite(step, reply)) || lacksSpace(reply);
    };
  }

  private boolean isRead(List<Step> steps, Reply reply) {
    return any(steps, state -> state.denial(user, request).isEmpty())
        && any(
            steps,
            state ->
                (!(reply instanceof Reply.Success success)
                        || success.revision() == state.keys().revision())
                    && state.read(request).equals(reply));
  }

  private static boolean isLogin(AuthModel auth, AuthenticateRequest login, Reply reply) {
    if (!auth.isEnabled()) {
      return fails(reply, WireError.AUTH_NOT_ENABLED);
    }
    String hash = auth.find(login.getName()).map(AuthModel.Account::hash).orElse("");
    return Passwords.matches(hash, login.getPassword())
        ? reply instanceof Reply.Success
        : fails(reply, WireError.AUTH_FAILED);
  }

  /// At the compacted revision itself, the result depends on the hashes that the member remembers.
  private static boolean isHash(KeyModel keys, long revision, Reply reply) {
    if (reply instanceof Reply.Success) {
      return revision == 0 || (revision >= keys.compacted() && revision <= keys.revision());
    }
    return revision > keys.revision()
        ? fails(reply, WireError.FUTURE_REV)
        : revision <= keys.compacted() && fails(reply, WireError.COMPACTED);
  }

  /// A lease may have expired before its revocation is committed, so a renewal may always fail. `LeaseClients` checks the time.
  private boolean isLeaseRead(Message body) {
    return switch (body) {
      case LeaseKeepAliveResponse renewal ->
          renewal.getTTL() == 0
              || any(current, state -> state.leases().containsKey(renewal.getID()));
      case LeaseTimeToLiveResponse ttl -> {
        boolean exists = ttl.getGrantedTTL() > 0;
        boolean lists = exists && ((LeaseTimeToLiveRequest) request).getKeys();
        yield any(current, state -> state.leases().containsKey(ttl.getID()) == exists)
            && any(
                current,
                state ->
                    ttl.getKeysList().equals(lists ? state.keys().keysOf(ttl.getID()) : List.of()));
      }
      case LeaseLeasesResponse all -> {
        Set<Long> ids =
            all.getLeasesList().stream().map(LeaseStatus::getID).collect(Collectors.toSet());
        yield any(local, state -> state.leases().keySet().equals(ids));
      }
      default -> any(local, state -> state.leases().isEmpty());
    };
  }

  private boolean isWrite(Step step, Reply reply) {
    if ((step.caller().isAuthenticated() && !step.caller().user().equals(user))
        || !isProposalOf(step.request())) {
      return false;
    }
    // The least TTL follows the election timeout, which the model does not hold.
    if (step.request() instanceof LeaseGrantRequest grant
        && reply instanceof Reply.Success(long revision, LeaseGrantResponse granted)) {
      return granted.getID() == grant.getID()
          && granted.getTTL() >= grant.getTTL()
          && step.reply().equals(new Reply.Success(revision, EmptyResponse.getDefaultInstance()));
    }
    return step.reply().equals(reply);
  }

  /// A member draws missing lease IDs, and replaces passwords with their hashes.
  private boolean isProposalOf(Message logged) {
    return switch (request) {
      case LeaseGrantRequest grant when grant.getID() == 0 ->
          logged instanceof LeaseGrantRequest other && other.getTTL() == grant.getTTL();
      case AuthUserAddRequest add ->
          logged instanceof AuthUserAddRequest other
              && other.equals(
                  add.toBuilder()
                      .clearPassword()
                      .setHashedPassword(other.getHashedPassword())
                      .build())
              && (add.getOptions().getNoPassword()
                  || Passwords.matchesEncoded(other.getHashedPassword(), add.getPassword()));
      case AuthUserChangePasswordRequest change when !change.getPassword().isEmpty() ->
          logged instanceof AuthUserChangePasswordRequest other
              && other.equals(
                  change.toBuilder()
                      .clearPassword()
                      .setHashedPassword(other.getHashedPassword())
                      .build())
              && Passwords.matchesEncoded(other.getHashedPassword(), change.getPassword());
      default -> request.equals(logged);
    };
  }

  private boolean lacksSpace(Reply reply) {
    return fails(reply, WireError.NO_SPACE)
        && any(current, state -> state.alarmRejects(request) || state.tenantRejects(user, request));
  }

  private static boolean fails(Reply reply, WireError error) {
    return reply.equals(new Reply.Failure(error));
  }

  private static boolean any(List<Step> steps, Predicate<StateModel> holds) {
    return steps.stream().map(Step::state).anyMatch(holds);
  }
}
