package io.coxswain.server.statemachine.lease;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Reads and renews leases. Grants and revocations go through the Raft log instead.
public interface LeaseReads {

  /// Renews a lease on the leader, forwarding the request if needed. Returns the granted TTL in
  /// seconds or, as etcd does, 0 for an unknown lease. Fails with `RequestFailed` without a leader.
  CompletableFuture<Long> keepAlive(long leaseId);

  /// Gets the remaining TTL from the leader. The result is empty for an unknown lease.
  CompletableFuture<Optional<TimeToLive>> timeToLive(long leaseId);

  /// Returns the keys attached to a lease in the local state; empty for an unknown lease.
  List<ByteString> keys(long leaseId);

  /// Like [#keys], but returns a live view in byte order instead of a copy.
  NavigableSet<ByteString> sortedKeys(long leaseId);

  /// Returns the number of leases.
  int count();

  /// All lease ids, soonest expiry first.
  List<Long> list();

  record TimeToLive(long remainingSeconds, long grantedSeconds) {}
}
