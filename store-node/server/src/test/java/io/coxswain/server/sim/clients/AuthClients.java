package io.coxswain.server.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.AuthEnableRequest;
import io.coxswain.api.etcd.AuthRoleAddRequest;
import io.coxswain.api.etcd.AuthRoleGrantPermissionRequest;
import io.coxswain.api.etcd.AuthUserAddRequest;
import io.coxswain.api.etcd.AuthUserGrantRoleRequest;
import io.coxswain.api.etcd.AuthUserRevokeRoleRequest;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.sim.cluster.SimulatedCluster;
import io.coxswain.server.statemachine.contract.Caller;
import io.coxswain.server.statemachine.contract.Causes;
import io.coxswain.server.statemachine.contract.Proposals.Applied;
import io.coxswain.server.statemachine.contract.RequestKind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An administrator who turns authentication on, then gives a role to a user and takes it away again and again; the user, who writes all the time; and
/// strangers. A write counts only if its user may have had the role while it was on its way, one that he may do all that time isn't denied, and nobody
/// ever gets at what isn't his, however deeply he wraps it.
public final class AuthClients {
  private static final long PAUSE_NANOS_MAX = 500_000_000L;
  private static final int USERS = 3;
  private static final String ROOT = "root";
  private static final String USER = "tenant";
  private static final String ROLE = "writes-his-own";
  private static final ByteString OWN = ByteString.copyFromUtf8("tenant/b");
  private static final ByteString OWN_END = ByteString.copyFromUtf8("tenant/c");
  private static final ByteString FOREIGN = ByteString.copyFromUtf8("tenant/c");

  private final SimulatedCluster cluster;
  private final SeededRandomness random;
  private final ClientPace pace;
  private final Queue<Order> preparations = new ArrayDeque<>();
  private boolean enabled;

  /// The administrator's requests that have reached a member and have an unknown outcome. Each may take effect once, even after later
  /// requests have been acknowledged.
  private final Multiset<MessageLite> indeterminate = HashMultiset.create();

  /// Whether the user has the role, as far as the administrator was told; null: while that changes.
  private @Nullable Boolean granted = false;

  /// Puts so far: no two have the same value.
  private long written;

  /// How often that has begun to change.
  private long turns;

  /// Something the administrator asks for until it is so.
  ///
  /// @param alreadySo what he is told if it was so before
  private record Order(RequestKind kind, MessageLite request, Set<WireError> alreadySo) {}

  public AuthClients(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.world().split();
    this.pace = new ClientPace(cluster.world(), PAUSE_NANOS_MAX);
    preparations.addAll(
        List.of(
            addUser(ROOT),
            addUser(USER),
            new Order(
                RequestKind.AUTH_ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName(ROLE).build(),
                Set.of(WireError.ROLE_ALREADY_EXIST)),
            new Order(
                RequestKind.AUTH_ROLE_GRANT_PERMISSION,
                AuthRoleGrantPermissionRequest.newBuilder()
                    .setName(ROLE)
                    .setPerm(
                        Permission.newBuilder()
                            .setPermType(Permission.Type.WRITE)
                            .setKey(OWN)
                            .setRangeEnd(OWN_END))
                    .build(),
                Set.of()),
            grant(ROOT, ROOT),
            new Order(
                RequestKind.AUTH_ENABLE,
                AuthEnableRequest.getDefaultInstance(),
                Set.of(WireError.USER_EMPTY))));
    pace.later(this::prepare);
  }

  private static Order addUser(String name) {
    return new Order(
        RequestKind.AUTH_USER_ADD,
        AuthUserAddRequest.newBuilder().setName(name).build(),
        Set.of(WireError.USER_ALREADY_EXIST));
  }

  private static Order grant(String user, String role) {
    return new Order(
        RequestKind.AUTH_USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build(),
        Set.of());
  }

  /// Nothing is asked for from now on.
  public void stop() {
    pace.stop();
  }

  private void prepare() {
    Order next = preparations.poll();
    if (next != null) {
      insist(next, this::prepare);
      return;
    }
    enabled = true;
    pace.later(this::turn);
    for (int i = 0; i < USERS; i++) {
      pace.later(this::write);
      pace.later(this::intrude);
    }
  }

  /// Gives the role, or takes it away.
  private void turn() {
    boolean give = !Boolean.TRUE.equals(granted);
    turns++;
    granted = null;
    insist(
        roleChange(give),
        () -> {
          granted = give;
          pace.later(this::turn);
        });
  }

  private static Order roleChange(boolean give) {
    return give
        ? grant(USER, ROLE)
        : new Order(
            RequestKind.AUTH_USER_REVOKE_ROLE,
            AuthUserRevokeRoleRequest.newBuilder().setName(USER).setRole(ROLE).build(),
            Set.of(WireError.ROLE_NOT_GRANTED));
  }

  private void insist(Order order, Runnable then) {
    ask(
        ROOT,
        order.kind(),
        order.request(),
        (applied, refusal) -> {
          if (applied || (refusal != null && order.alreadySo().contains(refusal))) {
            indeterminate.remove(order.request());
            then.run();
          } else {
            pace.later(() -> insist(order, then));
          }
        });
  }

  private void write() {
    long turn = turns;
    Boolean may = granted;
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(OWN)
            .setValue(ByteString.copyFromUtf8(Long.toString(++written)))
            .build();
    ask(
        USER,
        RequestKind.PUT,
        put,
        (applied, refusal) -> {
          boolean sure = may != null && turn == turns;
          if (sure && (may ? refusal == WireError.PERMISSION_DENIED : applied)) {
            requireLateRoleChange(applied);
          }
          cluster.count(applied ? "writes of a user who may" : "writes of a user not done");
          pace.later(this::write);
        });
  }

  /// A write has contradicted the last acknowledged role change. Only an earlier change that was applied late can explain that.
  private void requireLateRoleChange(boolean give) {
    assertThat(indeterminate.remove(roleChange(give).request()))
        .withFailMessage(
            give
                ? "a write is applied although its user's role was revoked"
                : "a write is denied although its user has the role")
        .isTrue();
    turns++;
    granted = give;
  }

  /// Tries to get at what is another's.
  private void intrude() {
    String who = random.chance(0.3) ? "" : USER;
    TxnRequest txn = wrapped(operation(who), random.below(3));
    ask(
        who,
        RequestKind.TXN,
        txn,
        (applied, _) -> {
          assertThat(applied).as("'%s' got through with %s", who, txn).isFalse();
          pace.later(this::intrude);
        });
  }

  private TxnRequest.Builder operation(String who) {
    RequestOp.Builder operation = RequestOp.newBuilder();
    ByteString key = who.isEmpty() ? OWN : FOREIGN;
    switch (random.below(6)) {
      case 0 -> operation.setRequestPut(PutRequest.newBuilder().setKey(key));
      case 1 -> operation.setRequestPut(PutRequest.newBuilder().setKey(OWN).setPrevKv(true));
      case 2 ->
          operation.setRequestDeleteRange(
              DeleteRangeRequest.newBuilder()
                  .setKey(OWN)
                  .setRangeEnd(ByteString.copyFrom(new byte[1])));
      case 3 -> operation.setRequestRange(RangeRequest.newBuilder().setKey(OWN));
      case 4 ->
          operation.setRequestDeleteRange(
              DeleteRangeRequest.newBuilder().setKey(OWN).setPrevKv(true));
      default -> {
        return TxnRequest.newBuilder().addCompare(Compare.newBuilder().setKey(OWN));
      }
    }
    return random.chance(0.5)
        ? TxnRequest.newBuilder().addSuccess(operation)
        : TxnRequest.newBuilder().addFailure(operation);
  }

  private TxnRequest wrapped(TxnRequest.Builder inner, long depth) {
    TxnRequest.Builder txn = inner;
    for (int i = 0; i < depth; i++) {
      RequestOp nested = RequestOp.newBuilder().setRequestTxn(txn).build();
      txn =
          random.chance(0.5)
              ? TxnRequest.newBuilder().addSuccess(nested)
              : TxnRequest.newBuilder().addFailure(nested);
    }
    return txn.build();
  }

  /// What became of a request.
  @FunctionalInterface
  private interface Outcome {
    /// @param refusal null: done, or nobody knows
    void take(boolean applied, @Nullable WireError refusal);
  }

  /// Asks some member, which knows the user by what it has applied.
  private void ask(String user, RequestKind kind, MessageLite request, Outcome outcome) {
    cluster.<Applied>call(
        cluster.anyHost(),
        member -> {
          long revision = member.state().auth().revision();
          Caller caller =
              user.isEmpty() || !enabled ? Caller.ANONYMOUS : new Caller(user, revision);
          if (user.equals(ROOT)) {
            indeterminate.add(request);
          }
          return member.requests().propose(caller, kind, request);
        },
        (applied, failure) ->
            outcome.take(
                applied != null,
                failure != null && Causes.unwrap(failure) instanceof RequestFailed refused
                    ? refused.error()
                    : null));
  }
}
