package io.coxswain.client;

import io.coxswain.api.backup.LogGrpc;
import io.coxswain.api.backup.ReadLogRequest;
import io.coxswain.api.backup.ReadLogResponse;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;

/// Reads the Raft log from a member that still has the requested entries. The reader keeps using
/// that member unless it is sick, because a new connection costs a TLS handshake and a login.
/// [#isEntryDiscarded] is true
/// for a returned response only if no reachable member has the entries.
public final class LogReader implements AutoCloseable {
  /// After this many reads from the leader or a sick member, the reader looks for a better one.
  private static final int FALLBACK_READS_MAX = 200;

  private final Connection connection;
  private final LongFunction<MemberCall<ReadLogResponse>> requests;
  private int readsAtFallback;
  private boolean selectedSick;

  /// @param requests creates the call that reads from a given index, based on [#readLogCall]. The call
  ///     may throw to reject a response.
  public LogReader(Connection connection, LongFunction<MemberCall<ReadLogResponse>> requests) {
    this.connection = connection;
    this.requests = requests;
  }

  /// @param fromIndex the first index to read, or 0 to get only the cluster's position
  public static MemberCall<ReadLogResponse> readLogCall(long fromIndex, Duration timeout) {
    ReadLogRequest request = ReadLogRequest.newBuilder().setFromIndex(fromIndex).build();
    return MemberCall.of(LogGrpc.getReadMethod(), request, timeout);
  }

  /// Reads the entries starting at `fromIndex`. Members are tried one at a time, so that the
  /// entries cross a slow link between sites only once.
  public synchronized ReadLogResponse read(long fromIndex) throws IOException {
    for (int attempt = 1; ; attempt++) {
      ReadLogResponse response = connection.callAnyMember(requests.apply(fromIndex));
      if (!isEntryDiscarded(fromIndex, response)) {
        if (response.getSick() && connection.addressCount() > 1) {
          connection.close();
        }
        return response;
      }
      connection.close();
      if (attempt >= connection.addressCount()) {
        return response;
      }
    }
  }

  /// Reads the entries from a healthy follower, or else from the leader or a sick member.
  ///
  /// @throws StatusRuntimeException if no member responds
  public synchronized ReadLogResponse readPreferringFollower(long fromIndex) throws IOException {
    MemberCall<ReadLogResponse> request = requests.apply(fromIndex);
    Optional<ReadLogResponse> usable =
        connection
            .tryCurrentMember(request)
            .filter(response -> !isEntryDiscarded(fromIndex, response))
            .filter(response -> !response.getSick() || selectedSick)
            .filter(response ->
                rank(fromIndex, response) == 0 || ++readsAtFallback < FALLBACK_READS_MAX);
    if (usable.isPresent()) {
      return usable.get();
    }
    readsAtFallback = 0;
    ReadLogResponse best = connection.selectMember(request, response -> rank(fromIndex, response));
    selectedSick = best.getSick();
    return best;
  }

  private static int rank(long fromIndex, ReadLogResponse response) {
    return (isEntryDiscarded(fromIndex, response) ? 4 : 0)
        + (response.getSick() ? 2 : 0)
        + (response.getLeads() ? 1 : 0);
  }

  /// Whether the member has applied the requested entry and then discarded it.
  public static boolean isEntryDiscarded(long fromIndex, ReadLogResponse response) {
    return fromIndex > 0
        && fromIndex <= response.getAppliedIndex()
        && response.getEntriesCount() == 0;
  }

  @Override
  public void close() {
    connection.close();
  }
}
