package io.coxswain.cli.report;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.KeysSize;
import io.coxswain.api.admin.MeasureKeysResponse;
import io.coxswain.api.admin.SampleTrafficResponse;
import io.coxswain.api.admin.Traffic;
import io.coxswain.api.text.SafeText;
import io.coxswain.cli.cluster.Reply;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The result of the `top` command: traffic by prefix and by client, summed over all members, and
/// the largest prefixes and keys. Each ranking has the largest entry first.
///
/// @param missing members that are not counted, and why
public record UsageReport(
    List<Load> prefixes,
    List<Load> clients,
    long keys,
    long bytes,
    List<Size> largestPrefixes,
    List<Size> largestKeys,
    List<String> missing,
    LimitsReport limits) {
  private static final Set<String> READS = Set.of("Range", "RangeStream", "ReadonlyTxn");
  private static final Set<String> WRITES = Set.of("Put", "DeleteRange", "Txn");

  /// The load on a prefix or from a client. Rates are per second.
  ///
  /// @param otherCalls the rate of other calls, such as lease, membership and auth requests
  public record Load(
      String name,
      double reads,
      double writes,
      double otherCalls,
      double bytesIn,
      double bytesOut,
      long watchers,
      long watchersBehind) {

    private static Load of(String name, Traffic row, double seconds) {
      double calls = row.getCalls() / seconds;
      double reads = READS.contains(row.getMethod()) ? calls : 0;
      double writes = WRITES.contains(row.getMethod()) ? calls : 0;
      return new Load(
          name,
          reads,
          writes,
          calls - reads - writes,
          row.getRequestBytes() / seconds,
          row.getAnswerBytes() / seconds,
          row.getWatchers(),
          row.getWatchersBehind());
    }

    private Load plus(Load more) {
      return new Load(
          name,
          reads + more.reads,
          writes + more.writes,
          otherCalls + more.otherCalls,
          bytesIn + more.bytesIn,
          bytesOut + more.bytesOut,
          watchers + more.watchers,
          watchersBehind + more.watchersBehind);
    }

    private Load withName(String other) {
      return new Load(
          other, reads, writes, otherCalls, bytesIn, bytesOut, watchers, watchersBehind);
    }

    /// The sort key. One call weighs as much as 4 KiB of traffic or one watcher, so that a rare
    /// huge range ranks alongside many small puts.
    private double rankingScore() {
      return reads + writes + otherCalls + (bytesIn + bytesOut) / 4096 + watchers;
    }
  }

  public record Size(String name, long keys, long bytes) {}

  /// @param limit the maximum length of each ranking
  /// @param describe turns a client's address into a label, for example by adding its pod
  public static UsageReport of(
      List<Reply<SampleTrafficResponse>> samples,
      MeasureKeysResponse sizes,
      LimitsReport limits,
      int limit,
      UnaryOperator<String> describe) {
    Map<String, String> users =
        samples.stream()
            .flatMap(reply -> reply.response().stream())
            .flatMap(sample -> sample.getRowsList().stream())
            .filter(row -> !row.getUser().isEmpty())
            .map(row -> Map.entry(clientLabel(row), row.getUser()))
            .distinct()
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getKey,
                    Collectors.mapping(Map.Entry::getValue, Collectors.joining(", ", " as ", ""))));
    return new UsageReport(
        highestLoads(samples, UsageReport::prefixLabel, limit),
        highestLoads(samples, UsageReport::clientLabel, limit).stream()
            .map(load ->
                load.withName(
                    (load.name().startsWith("(") ? load.name() : describe.apply(load.name()))
                        + users.getOrDefault(load.name(), "")))
            .toList(),
        sizes.getKeys(),
        sizes.getBytes(),
        sizes.getPrefixesList().stream().map(UsageReport::toSize).toList(),
        sizes.getLargestList().stream().map(UsageReport::toSize).toList(),
        samples.stream()
            .filter(reply -> reply.response().isEmpty())
            .map(reply -> reply.member() + ": " + reply.failure())
            .toList(),
        limits);
  }

  private static List<Load> highestLoads(
      List<Reply<SampleTrafficResponse>> samples, Function<Traffic, String> name, int limit) {
    Map<String, Load> sums = new TreeMap<>();
    for (SampleTrafficResponse sample :
        samples.stream().flatMap(reply -> reply.response().stream()).toList()) {
      for (Traffic row : sample.getRowsList()) {
        Load load = Load.of(name.apply(row), row, Math.max(1, sample.getMillis()) / 1000.0);
        sums.merge(load.name(), load, Load::plus);
      }
    }
    return sums.values().stream()
        .sorted(Comparator.comparingDouble(Load::rankingScore).reversed())
        .limit(limit)
        .toList();
  }

  private static String prefixLabel(Traffic row) {
    if (row.hasPrefix()) {
      return formatKey(row.getPrefix());
    }
    boolean hasKeys =
        READS.contains(row.getMethod()) || WRITES.contains(row.getMethod()) || row.getCalls() == 0;
    return hasKeys ? "(other prefixes)" : "(" + row.getMethod() + ")";
  }

  private static String clientLabel(Traffic row) {
    if (row.getOthers()) {
      return "(other clients)";
    }
    return row.getAddress().isEmpty() ? "(HTTP, unix socket, locks)" : row.getAddress();
  }

  private static Size toSize(KeysSize size) {
    return new Size(formatKey(size.getName()), size.getKeys(), size.getBytes());
  }

  private static String formatKey(ByteString key) {
    return key.isEmpty() ? "(no slash)" : SafeText.key(key);
  }
}
