package io.coxswain.server.statemachine.apply;

import static io.coxswain.server.statemachine.apply.StateWorld.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.InternalRaftRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.server.storage.mvcc.Change;
import io.coxswain.server.storage.mvcc.ChangeCursor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Requests that delete so many keys that they are written in pieces: whatever happens between two, they are carried out whole or not
/// at all, and the same on all members.
class LargeDeletionIT {
  private static final int KEYS = 7_000;
  private static final long LEASE = 5;
  private static final Map<String, UnaryOperator<InternalRaftRequest.Builder>> REQUESTS =
      Map.of(
          "a range", request -> request.setDeleteRange(all()),
          "a lease",
              request -> request.setLeaseRevoke(LeaseRevokeRequest.newBuilder().setID(LEASE)),
          "a transaction", request -> request.setTxn(deletingAndPutting()));

  @TempDir private Path directory;

  private static DeleteRangeRequest.Builder all() {
    return DeleteRangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l"));
  }

  /// What it reads is the state before and the one within.
  private static TxnRequest.Builder deletingAndPutting() {
    return TxnRequest.newBuilder()
        .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(all()))
        .addSuccess(StateWorld.rangeOp("k00007", 3))
        .addSuccess(StateWorld.rangeOp("k00007", 0))
        .addSuccess(StateWorld.putOp("k00007", "new"));
  }

  @Test
  void aCrashBetweenTwoPiecesLeavesNothingOfIt() throws IOException {
    for (var request : REQUESTS.entrySet()) {
      Path home = directory.resolve(request.getKey());
      List<String> expected;
      try (StateWorld undisturbed = new StateWorld(home.resolve("undisturbed"))) {
        fill(undisturbed);
        var _ = undisturbed.applied(request.getValue());
        expected = everythingIn(undisturbed);
        undisturbed.restart();
        assertThat(everythingIn(undisturbed)).as("after a restart").isEqualTo(expected);
      }
      for (int pieces = 1; pieces <= 3; pieces++) {
        CrashingStore store = new CrashingStore();
        try (StateWorld world =
            new StateWorld(home.resolve("after" + pieces), WaitingClients.ALL, store::around)) {
          fill(world);
          List<String> before = everythingIn(world);
          store.crashAfter(pieces);
          assertThatThrownBy(() -> world.apply(request.getValue()))
              .extracting(Throwables::getRootCause)
              .isInstanceOf(CrashingStore.Crash.class);
          if (pieces > 1) {
            store.crashAfter(1);
            assertThatThrownBy(world::crash).as("the undo").isInstanceOf(CrashingStore.Crash.class);
          }
          world.crash();
          assertThat(everythingIn(world)).as("%s, cut off", request.getKey()).isEqualTo(before);

          var _ = world.applied(request.getValue());
          assertThat(everythingIn(world)).as("%s, again", request.getKey()).isEqualTo(expected);
        }
      }
    }
  }

  @Test
  void aTransactionReadsWhatItWouldReadInOnePiece() throws IOException {
    try (StateWorld world = new StateWorld(directory)) {
      fill(world);
      TxnResponse answer =
          (TxnResponse) world.done(request -> request.setTxn(deletingAndPutting()));
      assertThat(answer.getResponses(0).getResponseDeleteRange().getDeleted()).isEqualTo(KEYS);
      assertThat(answer.getResponses(1).getResponseRange().getKvs(0).getValue())
          .as("before it")
          .isEqualTo(bytes("v"));
      assertThat(answer.getResponses(2).getResponseRange().getCount()).isZero();
      assertThat(world.contents()).containsExactly("k00007=new", "other=stays");
      assertThat(world.watched()).last().isEqualTo("4 from the history");
    }
  }

  /// Nobody else does: a put that waits behind a stuck disk has to time out.
  @Test
  void whoeverWaitsForOneIsKnownToWaitLong() throws IOException {
    List<Long> patient = new ArrayList<>();
    WaitingClients.AwaitedRequests clients =
        new WaitingClients.AwaitedRequests() {
          @Override
          public boolean isWaiting(long proposer, long requestId) {
            return true;
          }

          @Override
          public void markLongRunning(long proposer, long requestId) {
            assertThat(proposer).isEqualTo(StateWorld.PROPOSER);
            patient.add(requestId);
          }
        };
    try (StateWorld world =
        new StateWorld(directory, new WaitingClients(clients, Long.MAX_VALUE))) {
      fill(world);
      assertThat(patient).as("of a grant, 7,000 puts at once, and one put").containsExactly(2L);
      patient.clear();
      var deleted = (Outcome.RequestApplied) world.apply(request -> request.setDeleteRange(all()));
      assertThat(patient).containsExactly(deleted.requestId());
    }
  }

  /// One revision holds all the keys, the next another one.
  private static void fill(StateWorld world) {
    world.grant(LEASE, 60);
    TxnRequest.Builder puts = TxnRequest.newBuilder();
    for (int i = 0; i < KEYS; i++) {
      puts.addSuccess(
          RequestOp.newBuilder()
              .setRequestPut(StateWorld.putOf("k%05d".formatted(i), "v").setLease(LEASE)));
    }
    var _ = world.done(request -> request.setTxn(puts));
    var _ = world.put("other", "stays");
  }

  /// All that members have to agree on.
  private static List<String> everythingIn(StateWorld world) {
    List<String> everything = new ArrayList<>(world.contents());
    everything.add(
        "held " + world.leases().exists(LEASE) + world.leases().keysOf(LEASE).hashCode());
    everything.add("hash " + world.kv().hash(0));
    everything.add("bytes " + world.kv().logicalBytes());
    try (ChangeCursor changes = world.kv().changesFrom(0)) {
      while (changes.next()) {
        Change change = changes.change();
        everything.add(change + " was " + change.previousKeyValue().map(StateWorld::text));
      }
    }
    return everything;
  }
}
