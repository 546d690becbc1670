package io.coxswain.server.concurrency;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeRequest.SortOrder;
import io.coxswain.api.etcd.RangeRequest.SortTarget;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.ResponseHeader;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Everybody who wants the same creates a key below one prefix, named by his lease. The one that was created first has it; each other waits for the
/// one before him. All methods block.
///
/// Source: etcd `client/v3/concurrency/{mutex,election,key,session}.go`: clients that contend by themselves meet ours.
final class Contest {
  /// Of a lease for those who bring none.
  private static final long TTL_SECONDS = 60;

  /// How often a waiting contender's lease is renewed.
  private static final long RENEWAL_SECONDS = TTL_SECONDS / 3;

  private final OwnServices services;
  private final ByteString prefix;

  /// A contender.
  ///
  /// @param created revision at which his key came to be
  /// @param hasValue whether the key has the value with which it joined
  /// @param first whether no other key was before it when it joined
  record Contender(
      ResponseHeader header,
      ByteString key,
      long lease,
      long created,
      boolean hasValue,
      boolean first) {}

  Contest(OwnServices services, ByteString name) {
    this.services = services;
    this.prefix = name.concat(ByteString.copyFromUtf8("/"));
  }

  /// What somebody does who takes part.
  @FunctionalInterface
  interface Part {
    void play(Contender mine) throws InterruptedException, StatusException;
  }

  /// Takes part, and leaves no key behind unless that ends well or the client is redirected.
  void join(long lease, ByteString value, Part part) throws InterruptedException, StatusException {
    Contender mine = enter(lease, value);
    boolean played = false;
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      part.play(mine);
      played = true;
    } finally {
      if (!played && services.mayCleanUp()) {
        leaveQuietly(mine);
      }
    }
  }

  /// Takes part; under the same lease, once more as the same.
  ///
  /// @param lease 0: one is granted
  private Contender enter(long lease, ByteString value) {
    long own =
        lease != 0
            ? lease
            : services
                .leases()
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                .getID();
    ByteString key = prefix.concat(ByteString.copyFromUtf8(Long.toHexString(own)));
    RequestOp read =
        RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)).build();
    RequestOp create =
        RequestOp.newBuilder()
            .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(own))
            .build();
    // The same transaction finds the owner, so that a free lock takes a single write.
    RequestOp owner =
        RequestOp.newBuilder()
            .setRequestRange(everybody().setSortOrder(SortOrder.ASCEND).setKeysOnly(true))
            .build();
    TxnResponse entered =
        services.txnUninterruptibly(
            TxnRequest.newBuilder()
                .addCompare(createdAt(key, 0))
                .addSuccess(create)
                .addSuccess(owner)
                .addFailure(read)
                .addFailure(owner)
                .build());
    boolean first = entered.getResponses(1).getResponseRange().getKvs(0).getKey().equals(key);
    if (entered.getSucceeded()) {
      return new Contender(
          entered.getHeader(), key, own, entered.getHeader().getRevision(), true, first);
    }
    KeyValue before = entered.getResponses(0).getResponseRange().getKvs(0);
    return new Contender(
        entered.getHeader(),
        key,
        own,
        before.getCreateRevision(),
        before.getValue().equals(value),
        first);
  }

  static Compare createdAt(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.CREATE)
        .setResult(Compare.CompareResult.EQUAL)
        .setCreateRevision(revision)
        .build();
  }

  /// Waits until nobody is before him.
  void awaitTurn(Contender contender) throws InterruptedException, StatusException {
    while (true) {
      RangeResponse before =
          services
              .kv()
              .range(
                  everybody()
                      .setMaxCreateRevision(contender.created() - 1)
                      .setSortOrder(SortOrder.DESCEND)
                      .setKeysOnly(true)
                      .build());
      if (before.getKvsCount() == 0) {
        return;
      }
      awaitDeletion(
          before.getKvs(0).getKey(), before.getHeader().getRevision() + 1, contender.lease());
    }
  }

  /// Who has it, if anybody does, and when that was so.
  RangeResponse owner() {
    // A range would send a large value in pieces, which a call inside the process can't take.
    TxnRequest.Builder read = TxnRequest.newBuilder();
    read.addSuccessBuilder().setRequestRange(everybody().setSortOrder(SortOrder.ASCEND));
    TxnResponse answer = services.kv().txn(read.build());
    return answer.getResponses(0).getResponseRange().toBuilder()
        .setHeader(answer.getHeader())
        .build();
  }

  private RangeRequest.Builder everybody() {
    return RangeRequest.newBuilder()
        .setKey(prefix)
        .setRangeEnd(end())
        .setSortTarget(SortTarget.CREATE)
        .setLimit(1);
  }

  /// Behind all keys with the prefix: a slash, which it ends with, has a next character.
  private ByteString end() {
    return prefix.substring(0, prefix.size() - 1).concat(ByteString.copyFromUtf8("0"));
  }

  /// Waits until a key goes, and keeps a lease alive meanwhile.
  private void awaitDeletion(ByteString key, long from, long lease)
      throws InterruptedException, StatusException {
    services.keepAlive(lease);
    WatchCreateRequest watch =
        WatchCreateRequest.newBuilder()
            .setKey(key)
            .setStartRevision(from)
            .addFilters(WatchCreateRequest.FilterType.NOPUT)
            .build();
    BlockingClientCall<WatchRequest, WatchResponse> call = services.watch(watch);
    try {
      while (true) {
        try {
          if (isOver(call.read(RENEWAL_SECONDS, TimeUnit.SECONDS))) {
            return;
          }
        } catch (TimeoutException quiet) {
          services.keepAlive(lease);
        }
      }
    } finally {
      call.cancel("the watch is complete", null);
    }
  }

  /// A watch that ends without an event says nothing: the caller looks again.
  private static boolean isOver(@org.jspecify.annotations.Nullable WatchResponse heard) {
    if (heard != null && heard.getCanceled() && heard.getCompactRevision() == 0) {
      throw Status.UNKNOWN.withDescription(heard.getCancelReason()).asRuntimeException();
    }
    return heard == null || heard.getCanceled() || heard.getEventsCount() > 0;
  }

  /// Waits for the next change of one who has it, or of everybody if nobody has.
  ///
  /// @return the events; none if it has to be looked again
  List<Event> changes(Optional<ByteString> key, long from)
      throws InterruptedException, StatusException {
    WatchCreateRequest.Builder watch = WatchCreateRequest.newBuilder().setStartRevision(from);
    if (key.isPresent()) {
      watch.setKey(key.get());
    } else {
      watch.setKey(prefix).setRangeEnd(end()).addFilters(WatchCreateRequest.FilterType.NODELETE);
    }
    BlockingClientCall<WatchRequest, WatchResponse> call = services.watch(watch.build());
    try {
      WatchResponse heard;
      do {
        heard = call.read();
      } while (!isOver(heard));
      return heard == null ? List.of() : heard.getEventsList();
    } finally {
      call.cancel("the watch is complete", null);
    }
  }

  /// Gives it up, or stops waiting; nothing happens if the key is another's by now.
  ResponseHeader leave(ByteString key, long created) {
    return services
        .txnUninterruptibly(
            TxnRequest.newBuilder()
                .addCompare(createdAt(key, created))
                .addSuccess(
                    RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key)))
                .build())
        .getHeader();
  }

  /// Leaves after the caller has gone; if that fails, the lease will end.
  private void leaveQuietly(Contender contender) {

    try {
      var _ = leave(contender.key(), contender.created());
    } catch (StatusRuntimeException unheard) {
      // Nobody is left to tell.
    }
  }
}
