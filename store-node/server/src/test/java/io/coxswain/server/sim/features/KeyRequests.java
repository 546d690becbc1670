package io.coxswain.server.sim.features;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.CompactionRequest;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.Compare.CompareTarget;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseKeepAliveRequest;
import io.coxswain.api.etcd.LeaseLeasesRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.server.base.fault.RequestFailed;
import io.coxswain.server.sim.SeededRandomness;
import io.coxswain.server.statemachine.validation.ApiLimits;
import io.coxswain.server.statemachine.validation.RequestChecks;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/// Random valid requests of the KV and Lease services.
final class KeyRequests {
  private static final int DEPTH_MAX = 2;

  private final Session session;
  private final SeededRandomness random;
  private final CheckedClient client;

  KeyRequests(Session session) {
    this.session = session;
    this.random = session.random();
    this.client = session.client();
  }

  void sendKeyRequest() {
    String user = session.anyUser();
    switch (random.below(12)) {
      case 0, 1, 2, 3 -> client.call(user, KVGrpc.getPutMethod(), put());
      case 4, 5 -> client.call(user, KVGrpc.getRangeMethod(), range());
      case 6 -> client.call(user, KVGrpc.getRangeStreamMethod(), plainRange().build());
      case 7 -> client.call(user, KVGrpc.getDeleteRangeMethod(), delete());
      default -> client.call(user, KVGrpc.getTxnMethod(), validTxn());
    }
  }

  void sendLeaseRequest() {
    String user = session.anyUser();
    long lease = session.lease();
    switch (random.below(8)) {
      case 0, 1, 2 ->
          client.call(
              user,
              LeaseGrpc.getLeaseGrantMethod(),
              LeaseGrantRequest.newBuilder()
                  .setID(random.chance(0.3) ? 0 : session.unusedOrGrantedLease())
                  .setTTL(random.below(12))
                  .build());
      case 3 ->
          client.call(
              user,
              LeaseGrpc.getLeaseRevokeMethod(),
              LeaseRevokeRequest.newBuilder().setID(lease).build());
      case 4 ->
          client.call(
              user,
              LeaseGrpc.getLeaseKeepAliveMethod(),
              LeaseKeepAliveRequest.newBuilder().setID(lease).build());
      case 5 ->
          client.call(
              user, LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance());
      default ->
          client.call(
              user,
              LeaseGrpc.getLeaseTimeToLiveMethod(),
              LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(random.chance(0.7)).build());
    }
  }

  /// @param announce tells the other clients of the revision
  void compact(LongConsumer announce) {
    long revision = random.chance(0.2) ? session.state().keys().revision() : session.revision();
    announce.accept(revision);
    client.call(
        session.administrator(),
        KVGrpc.getCompactMethod(),
        CompactionRequest.newBuilder()
            .setRevision(revision)
            .setPhysical(random.chance(0.5))
            .build());
  }

  private PutRequest put() {
    PutRequest.Builder put =
        PutRequest.newBuilder()
            .setKey(session.key())
            .setPrevKv(random.chance(0.3))
            .setIgnoreValue(random.chance(0.1))
            .setIgnoreLease(random.chance(0.1));
    if (!put.getIgnoreValue()) {
      put.setValue(value());
    }
    if (!put.getIgnoreLease() && session.has(Feature.LEASES) && random.chance(0.3)) {
      put.setLease(session.lease());
    }
    return put.build();
  }

  private ByteString value() {
    return ByteString.copyFromUtf8(
        Integer.toString(random.below(4)).repeat(random.below(random.chance(0.1) ? 1500 : 3)));
  }

  private RangeRequest.Builder plainRange() {
    ByteString key = session.key();
    return RangeRequest.newBuilder()
        .setKey(key)
        .setRangeEnd(session.endFrom(key))
        .setLimit(random.chance(0.3) ? random.below(5) : 0)
        .setRevision(revisionOrNone(0.3))
        .setSerializable(random.chance(0.4))
        .setKeysOnly(random.chance(0.15))
        .setCountOnly(random.chance(0.1));
  }

  private RangeRequest range() {
    RangeRequest.Builder range =
        plainRange()
            .setMinModRevision(revisionOrNone(0.1))
            .setMaxModRevision(revisionOrNone(0.1))
            .setMinCreateRevision(revisionOrNone(0.1))
            .setMaxCreateRevision(revisionOrNone(0.1));
    if (random.chance(0.4)) {
      range.setSortOrderValue(random.below(3)).setSortTargetValue(random.below(5));
    }
    return range.build();
  }

  private long revisionOrNone(double probability) {
    return random.chance(probability) ? session.revision() : 0;
  }

  private DeleteRangeRequest delete() {
    ByteString key = session.key();
    return DeleteRangeRequest.newBuilder()
        .setKey(key)
        .setRangeEnd(random.chance(0.3) ? session.endFrom(key) : ByteString.EMPTY)
        .setPrevKv(random.chance(0.5))
        .build();
  }

  private TxnRequest validTxn() {
    while (true) {
      TxnRequest txn = txn(0);
      try {
        RequestChecks.checkTxn(txn, ApiLimits.DEFAULT.maxTxnOps());
        return txn;
      } catch (RequestFailed invalid) {
        assertThat(invalid.error()).isEqualTo(WireError.DUPLICATE_KEY);
      }
    }
  }

  private TxnRequest txn(int depth) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    IntStream.range(0, random.below(3)).forEach(_ -> txn.addCompare(compare()));
    IntStream.range(0, random.below(5)).forEach(_ -> txn.addSuccess(operation(depth)));
    IntStream.range(0, random.below(4)).forEach(_ -> txn.addFailure(operation(depth)));
    return txn.build();
  }

  private RequestOp.Builder operation(int depth) {
    RequestOp.Builder operation = RequestOp.newBuilder();
    return switch (random.below(depth < DEPTH_MAX ? 8 : 7)) {
      case 0, 1, 2 -> operation.setRequestPut(put());
      case 3, 4, 5 -> operation.setRequestRange(range());
      case 6 -> operation.setRequestDeleteRange(delete());
      default -> operation.setRequestTxn(txn(depth + 1));
    };
  }

  private Compare.Builder compare() {
    Compare.Builder compare =
        Compare.newBuilder().setKey(session.key()).setResultValue(random.below(4));
    if (random.chance(0.25)) {
      compare.setRangeEnd(session.endFrom(compare.getKey()));
    }
    return switch (random.below(5)) {
      case 0 -> compare.setTarget(CompareTarget.VERSION).setVersion(random.below(4));
      case 1 -> compare.setTarget(CompareTarget.CREATE).setCreateRevision(revisionOrNone(0.7));
      case 2 -> compare.setTarget(CompareTarget.MOD).setModRevision(revisionOrNone(0.7));
      case 3 -> compare.setTarget(CompareTarget.VALUE).setValue(value());
      default -> compare.setTarget(CompareTarget.LEASE).setLease(session.lease());
    };
  }
}
