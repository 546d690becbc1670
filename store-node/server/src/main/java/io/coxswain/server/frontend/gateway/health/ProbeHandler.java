package io.coxswain.server.frontend.gateway.health;

import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.metrics.ServerMetric;
import io.coxswain.server.frontend.gateway.http.Exchange;
import io.coxswain.server.frontend.gateway.http.GetOnly;
import io.coxswain.server.frontend.gateway.http.Handler;
import io.coxswain.server.frontend.gateway.http.HttpReply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Serves `/livez` or `/readyz`, which runs a list of checks. Each check also has its own subpath.
/// `?verbose` lists the results, and `?exclude=NAME` skips a check. Failures are always listed.
public final class ProbeHandler {
  private final String type;
  private final List<Check> checks;
  private final Metrics metrics;
  private final Map<String, AtomicInteger> lastResults = new ConcurrentHashMap<>();

  /// @param run returns the reason for a failure, or empty if the check passes
  record Check(String name, Supplier<CompletableFuture<Optional<String>>> run) {}

  private record Outcome(Check check, Optional<String> failure) {
    String formatLine() {
      return failure
          .map(why -> "[-]%s failed: %s\n".formatted(check.name(), why))
          .orElse("[+]%s ok\n".formatted(check.name()));
    }
  }

  private ProbeHandler(String type, List<Check> checks, Metrics metrics) {
    this.type = type;
    this.checks = checks;
    this.metrics = metrics;
  }

  public static ProbeHandler livez(MemberHealth health, Metrics metrics) {
    return new ProbeHandler(
        "livez", List.of(new Check("serializable_read", health::checkSerializableRead)), metrics);
  }

  public static ProbeHandler readyz(MemberHealth health, Metrics metrics) {
    return new ProbeHandler(
        "readyz",
        List.of(
            new Check("data_corruption", health::checkNoCorruption),
            new Check("serializable_read", health::checkSerializableRead),
            new Check("linearizable_read", health::checkLinearizableRead),
            new Check("non_learner", health::checkNotLearner)),
        metrics);
  }

  /// Registers the probe's paths in a routing table.
  public void registerRoutes(Map<String, Handler> byPath) {
    byPath.put(
        "/" + type,
        new GetOnly(exchange -> {
          Set<String> excluded = new HashSet<>(exchange.call().queryValues("exclude"));
          run(exchange, checks.stream().filter(check -> !excluded.contains(check.name())).toList());
        }));
    for (Check check : checks) {
      byPath.put(
          "/" + type + "/" + check.name(), new GetOnly(exchange -> run(exchange, List.of(check))));
    }
  }

  private void run(Exchange exchange, List<Check> chosen) {
    List<CompletableFuture<Outcome>> running = new ArrayList<>();
    for (Check check : chosen) {
      running.add(check.run().get().thenApply(failure -> new Outcome(check, failure)));
    }
    boolean verbose = exchange.call().query().containsKey("verbose");
    var _ =
        CompletableFuture.allOf(running.toArray(CompletableFuture[]::new))
            .thenAccept(_ ->
                exchange.respond(
                    toReply(running.stream().map(CompletableFuture::join).toList(), verbose)));
  }

  private HttpReply toReply(List<Outcome> outcomes, boolean verbose) {
    StringBuilder lines = new StringBuilder();
    boolean failed = false;
    for (Outcome outcome : outcomes) {
      lines.append(outcome.formatLine());
      failed |= outcome.failure().isPresent();
      record(outcome);
    }
    if (failed) {
      return HttpReply.error(503, lines.toString());
    }
    return HttpReply.of(200, HttpReply.TEXT, (verbose ? lines : "") + "ok\n")
        .withHeader("x-content-type-options", "nosniff");
  }

  private void record(Outcome outcome) {
    boolean passed = outcome.failure().isEmpty();
    String name = outcome.check().name();
    metrics
        .counter(ServerMetric.HEALTH_CHECKS, type, name, passed ? "success" : "error")
        .increment();
    lastResults
        .computeIfAbsent(
            name,
            _ -> {
              AtomicInteger last = new AtomicInteger();
              metrics.registerCallback(ServerMetric.HEALTH_CHECK, last::get, type, name);
              return last;
            })
        .set(passed ? 1 : 0);
  }
}
