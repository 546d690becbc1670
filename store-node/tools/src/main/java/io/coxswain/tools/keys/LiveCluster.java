package io.coxswain.tools.keys;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeResponse;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.backup.ReadLogResponse;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.LeaseTimeToLiveRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.RangeResponse;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.api.etcd.TxnResponse;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.client.Connection;
import io.coxswain.client.Endpoints;
import io.coxswain.client.Failures;
import io.coxswain.client.LogReader;
import io.coxswain.client.MemberCall;
import io.coxswain.server.base.keys.KeyRange;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// The client that a prefix restore uses for the running cluster. After a transient failure it
/// tries the next member. Not thread-safe.
public final class LiveCluster implements AutoCloseable {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
  private static final int PAGE_KEYS_MAX = 1024;
  private static final int PAGE_BYTES_MAX = 8 << 20;
  private static final int LEASES_CACHED = 10_000;

  private final Connection connection;
  private final Cache<Long, Boolean> leases =
      CacheBuilder.newBuilder().maximumSize(LEASES_CACHED).build();
  private int pageKeys = 4;

  public LiveCluster(Endpoints endpoints) {
    this.connection = new Connection("the request to " + endpoints.urls() + " failed", endpoints);
  }

  /// The cluster's identity, applied index and revision.
  public ReadLogResponse readLogPosition() throws IOException {
    return call(LogReader.readLogCall(0, CALL_TIMEOUT));
  }

  /// Creates a [SpaceCheck] from the current usage of one member and of all tenants.
  SpaceCheck newSpaceCheck() throws IOException {
    DescribeResponse described = call(MemberCall.describe(CALL_TIMEOUT));
    return new SpaceCheck(
        described.getSpace(),
        described.getTenants() == 0
            ? List.of()
            : call(AdminGrpc.getListTenantsMethod(), ListTenantsRequest.getDefaultInstance())
                .getTenantsList());
  }

  /// The current number of keys, with the revision in the header.
  RangeResponse countKeys(KeyRange range) throws IOException {
    RangeRequest.Builder request =
        RangeRequest.newBuilder().setKey(range.from()).setRangeEnd(range.rangeEnd());
    return call(KVGrpc.getRangeMethod(), request.setCountOnly(true).build());
  }

  /// Returns the first page of a range. A request can limit only the number of keys, so the limit
  /// adapts to the size of the responses.
  List<KeyValue> readPage(ByteString from, ByteString end, long revision) throws IOException {
    RangeRequest.Builder request =
        RangeRequest.newBuilder().setKey(from).setRangeEnd(end).setRevision(revision);
    while (true) {
      try {
        RangeResponse page =
            call(member ->
                kv(member)
                    .withMaxInboundMessageSize(pageKeys == 1 ? Integer.MAX_VALUE : PAGE_BYTES_MAX)
                    .range(request.setLimit(pageKeys).build()));
        if (page.getMore() && page.getSerializedSize() < PAGE_BYTES_MAX / 4) {
          pageKeys = Math.min(2 * pageKeys, PAGE_KEYS_MAX);
        }
        return page.getKvsList();
      } catch (IOException failed) {
        if (pageKeys == 1
            || Status.fromThrowable(failed).getCode() != Status.Code.RESOURCE_EXHAUSTED) {
          throw failed;
        }
        pageKeys = 1;
      }
    }
  }

  boolean hasLease(long id) throws IOException {
    Boolean exists = leases.getIfPresent(id);
    if (exists == null) {
      LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
      exists = call(LeaseGrpc.getLeaseTimeToLiveMethod(), request).getTTL() >= 0;
      leases.put(id, exists);
    }
    return exists;
  }

  /// @param txn its comparisons must fail once it has been applied, which makes a retry safe
  TxnResponse commit(TxnRequest txn) throws IOException {
    AtomicInteger attempts = new AtomicInteger();
    TxnResponse response =
        call(member -> {
          attempts.incrementAndGet();
          return kv(member).txn(txn);
        });
    if (attempts.get() > 1 && !response.getSucceeded()) {
      throw new IOException(
          "a transaction was interrupted, and either it or another client has changed the prefix");
    }
    return response;
  }

  private static KVGrpc.KVBlockingStub kv(Channel member) {
    return KVGrpc.newBlockingStub(member).withDeadlineAfter(CALL_TIMEOUT);
  }

  private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) throws IOException {
    return call(MemberCall.of(method, request, CALL_TIMEOUT));
  }

  private <T> T call(MemberCall<T> calls) throws IOException {
    try {
      return connection.callWithRetries(calls);
    } catch (IOException failed) {
      if (Failures.hasWireError(failed, WireError.USER_EMPTY)
          || Failures.hasWireError(failed, WireError.PERMISSION_DENIED)) {
        throw new IOException(
            failed.getMessage() + "; pass --credentials of a user with the role root", failed);
      }
      throw failed;
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
