package io.coxswain.server.limits.usage;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.Traffic;
import io.coxswain.api.text.SafeText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Counts calls and watchers, with one row per client, method and key prefix. Thread-safe.
///
/// To bound memory, new rows omit the prefix once there are [#ROWS_WITH_PREFIX_MAX] rows. They also
/// omit the client once there are [#ROWS_WITH_CLIENT_MAX] rows.
public final class TrafficSample {
  static final int ROWS_WITH_PREFIX_MAX = 1500;

  /// Beyond this many rows, new clients are counted in one catch-all row per method. The limit is
  /// set low enough to leave space for those catch-all rows.
  static final int ROWS_WITH_CLIENT_MAX = 1900;

  private final Prefixes prefixes;
  private final Map<Row, Traffic.Builder> rows = new HashMap<>();

  /// Identifies a client; see `Traffic` in `usage.proto`.
  public record Client(String address, String user) {
    private static final int USER_CHARS_MAX = 256;

    public Client {
      user = SafeText.truncate(user, USER_CHARS_MAX);
    }
  }

  /// @param client null in the catch-all row for other clients
  private record Row(@Nullable Client client, String method, @Nullable ByteString prefix) {}

  public TrafficSample(Prefixes prefixes) {
    this.prefixes = prefixes;
  }

  /// @param key null if the request has no key
  public synchronized void recordCall(
      Client client,
      String method,
      @Nullable ByteString key,
      long requestBytes,
      long responseBytes) {
    Traffic.Builder row = getOrCreateRow(client, method, key);
    row.setCalls(row.getCalls() + 1)
        .setRequestBytes(row.getRequestBytes() + requestBytes)
        .setAnswerBytes(row.getAnswerBytes() + responseBytes);
  }

  public synchronized void recordWatcher(String address, ByteString key, boolean behind) {
    Traffic.Builder row = getOrCreateRow(new Client(address, ""), "Watch", key);
    row.setWatchers(row.getWatchers() + 1)
        .setWatchersBehind(row.getWatchersBehind() + (behind ? 1 : 0));
  }

  /// Returns the rows in no particular order.
  public synchronized List<Traffic> rows() {
    return rows.values().stream().map(Traffic.Builder::build).toList();
  }

  private Traffic.Builder getOrCreateRow(Client client, String method, @Nullable ByteString key) {
    Row row = new Row(client, method, key == null ? null : prefixes.prefixOf(key));
    if (rows.size() >= ROWS_WITH_PREFIX_MAX && !rows.containsKey(row)) {
      row = new Row(client, method, null);
    }
    if (rows.size() >= ROWS_WITH_CLIENT_MAX && !rows.containsKey(row)) {
      row = new Row(null, method, null);
    }
    return rows.computeIfAbsent(row, TrafficSample::newRow);
  }

  private static Traffic.Builder newRow(Row row) {
    Traffic.Builder traffic = Traffic.newBuilder().setMethod(row.method());
    if (row.prefix() != null) {
      traffic.setPrefix(row.prefix());
    }
    return row.client() == null
        ? traffic.setOthers(true)
        : traffic.setAddress(row.client().address()).setUser(row.client().user());
  }
}
