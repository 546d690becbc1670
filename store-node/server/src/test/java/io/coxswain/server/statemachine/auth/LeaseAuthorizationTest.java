package io.coxswain.server.statemachine.auth;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.coxswain.api.auth.Permission;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.base.keys.KeyRange;
import io.coxswain.server.statemachine.contract.Caller;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeaseAuthorizationTest {
  private static final LeaseRevokeRequest REVOKE = LeaseRevokeRequest.newBuilder().setID(1).build();

  private final TestUsers users = new TestUsers();
  private int comparisons;
  private final NavigableSet<ByteString> keys =
      new TreeSet<>((left, right) -> {
        comparisons++;
        return KeyRange.BYTEWISE.compare(left, right);
      });
  private final AccessRules applying = new AccessRules(users.store, _ -> keys);

  @Test
  void manyPutsOnALargeLeaseTakeOneLookupAndNoneForRoot() {
    users.grantAnn(Permission.Type.WRITE, "a", "b");
    IntStream.range(0, 4000).forEach(i -> keys.add(copyFromUtf8("a" + i)));
    comparisons = 0;

    assertThat(refusal(applying, users.caller("root"), puts(4000, 1))).isEmpty();
    assertThat(comparisons).isZero();
    assertThat(refusal(applying, users.caller("ann"), puts(4000, 1))).isEmpty();
    assertThat(comparisons).isBetween(1, 50);
  }

  @Test
  void theResultIsThatOfCheckingEveryKey() {
    users.grantAnn(Permission.Type.READWRITE, "a", "b");
    users.grantAnn(Permission.Type.WRITE, "c", "");
    users.grantAnn(Permission.Type.READ, "b", "c");
    users.grantAnn(Permission.Type.READWRITE, "e", "\0");
    Caller ann = users.caller("ann");
    Permissions held = users.store.permissions("ann").orElseThrow();
    var listKeys = LeaseTimeToLiveRequest.newBuilder().setID(1).setKeys(true).build();
    List<String> candidates = List.of("\0", "a", "az", "b", "c", "c\0", "d", "e", "z");

    for (int subset = 0; subset < 1 << candidates.size(); subset++) {
      keys.clear();
      for (int i = 0; i < candidates.size(); i++) {
        if ((subset & (1 << i)) != 0) {
          keys.add(copyFromUtf8(candidates.get(i)));
        }
      }
      boolean writable = keys.stream().allMatch(key -> held.mayWrite(key, ByteString.EMPTY));
      boolean readable = keys.stream().allMatch(key -> held.mayRead(key, ByteString.EMPTY));
      assertThat(refusal(applying, ann, REVOKE)).isEqualTo(deniedUnless(writable));
      assertThat(refusal(applying, ann, puts(2, 1))).isEqualTo(deniedUnless(writable));
      assertThat(refusal(applying, ann, listKeys)).isEqualTo(deniedUnless(readable));
    }
  }

  @Test
  void anOutdatedRootMayRevokeOnlyALeaseWithoutKeys() {
    Caller outdated = users.caller("root");
    users.grantAnn(Permission.Type.WRITE, "a", "b");

    assertThat(refusal(applying, outdated, REVOKE)).isEmpty();
    keys.add(copyFromUtf8("a"));
    assertThat(refusal(applying, outdated, REVOKE)).contains(WireError.AUTH_OLD_REVISION);
  }

  @Test
  void aCostlyTransactionIsNotProposedButIsAppliedIfItIsInTheLog() {
    for (int i = 0; i < 100; i++) {
      users.grantAnn(Permission.Type.WRITE, "a" + i, "");
      keys.add(copyFromUtf8("a" + i));
    }
    AccessRules proposing = new AccessRules(users.store, _ -> keys, 1_000_000);
    Caller ann = users.caller("ann");

    assertThat(refusal(proposing, ann, puts(50, 1))).isEmpty();
    assertThat(proposing.authorizeTxn(ann, puts(50, 2)))
        .isPositive()
        .isEqualTo(2 * proposing.authorizeTxn(ann, puts(50, 1)));
    assertThat(refusal(proposing, ann, puts(50, 50))).contains(WireError.REQUEST_TOO_LARGE);
    assertThat(refusal(applying, ann, puts(50, 50))).isEmpty();
  }

  private static TxnRequest puts(int count, int leases) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    TxnRequest.Builder nested = txn.addFailureBuilder().getRequestTxnBuilder();
    for (int i = 0; i < count; i++) {
      nested
          .addSuccessBuilder()
          .getRequestPutBuilder()
          .setKey(copyFromUtf8("a" + i))
          .setLease(1L + i % leases);
    }
    return txn.build();
  }

  private static Optional<WireError> deniedUnless(boolean allowed) {
    return allowed ? Optional.empty() : Optional.of(WireError.PERMISSION_DENIED);
  }

  private static Optional<WireError> refusal(
      AccessRules rules, Caller caller, MessageLite request) {
    try {
      rules.authorize(caller, request);
      return Optional.empty();
    } catch (RequestFailed refused) {
      return Optional.of(refused.error());
    }
  }
}
