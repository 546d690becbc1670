package io.coxswain.server.lease;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Reads and renewals of leases; granting and revoking are not among them (those go through the log).
public interface LeaseReads {

  /// Renews on the leader (forwarded if this member is not it); answers the granted TTL in seconds, or 0
  /// if there is no such lease (etcd: not an error). Fails with `RequestFailed` if there is no leader.
  CompletableFuture<Long> keepAlive(long leaseId);

  /// Remaining time, from the leader. Empty if unknown.
  CompletableFuture<Optional<TimeToLive>> timeToLive(long leaseId);

  /// The keys that a lease holds, as this member has applied it; none if it is unknown.
  List<ByteString> keys(long leaseId);

  /// The same keys as a live view in bytewise order, which copies nothing.
  NavigableSet<ByteString> sortedKeys(long leaseId);

  /// How many leases [#list()] names.
  int count();

  /// All lease ids, soonest expiry first.
  List<Long> list();

  record TimeToLive(long remainingSeconds, long grantedSeconds) {}
}
