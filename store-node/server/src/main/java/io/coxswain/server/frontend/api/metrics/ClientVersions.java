package io.coxswain.server.frontend.api.metrics;

import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.metrics.Metrics.Count;
import io.coxswain.server.base.metrics.ServerMetric;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Counts calls by the API version that the client reports. Clients can send any string, so the
/// label is "other" unless the string looks like a version and is among the first 50 distinct ones.
public final class ClientVersions {
  private static final int DISTINCT_VERSIONS_MAX = 50;
  private static final String OTHER = "other";
  private static final Pattern VERSION = Pattern.compile("[\\w.+-]{0,32}");

  private final Metrics metrics;
  private final Map<String, Count> unary = new ConcurrentHashMap<>();
  private final Map<String, Count> stream = new ConcurrentHashMap<>();

  public ClientVersions(Metrics metrics) {
    this.metrics = metrics;
  }

  public void count(boolean isUnary, String version) {
    Map<String, Count> counts = isUnary ? unary : stream;
    Count known = counts.get(version);
    if (known == null) {
      String label =
          counts.size() < DISTINCT_VERSIONS_MAX && VERSION.matcher(version).matches()
              ? version
              : OTHER;
      known =
          counts.computeIfAbsent(
              label,
              l -> metrics.counter(ServerMetric.CLIENT_REQUESTS, isUnary ? "unary" : "stream", l));
    }
    known.increment();
  }
}
