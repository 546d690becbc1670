package io.coxswain.server.frontend.gateway.health;

import io.coxswain.api.etcd.AlarmType;
import io.coxswain.server.base.metrics.Metrics;
import io.coxswain.server.base.metrics.Metrics.Count;
import io.coxswain.server.base.metrics.ServerMetric;
import io.coxswain.server.frontend.gateway.http.Exchange;
import io.coxswain.server.frontend.gateway.http.Handler;
import io.coxswain.server.frontend.gateway.http.HttpReply;
import io.coxswain.server.frontend.gateway.json.Json;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Serves `/health`, which checks the alarms, the leader and one read. `?serializable=true` checks
/// only this member, and `?exclude=NOSPACE` ignores that alarm.
public final class HealthHandler implements Handler {
  private final MemberHealth health;
  private final Count healthy;
  private final Count unhealthy;

  public HealthHandler(MemberHealth health, Metrics metrics) {
    this.health = health;
    this.healthy = metrics.counter(ServerMetric.HEALTH_SUCCESS);
    this.unhealthy = metrics.counter(ServerMetric.HEALTH_FAILURES);
  }

  @Override
  public void handle(Exchange exchange) {
    boolean serializable =
        exchange.call().queryValues("serializable").stream()
            .findFirst()
            .equals(Optional.of("true"));
    Set<String> excluded = new HashSet<>(exchange.call().queryValues("exclude"));
    var _ =
        unhealthyReason(serializable, excluded)
            .thenAccept(reason -> exchange.respond(toReply(reason)));
  }

  private CompletableFuture<Optional<String>> unhealthyReason(
      boolean serializable, Set<String> excluded) {
    for (AlarmType alarm : health.alarms()) {
      if (!excluded.contains(alarm.name())) {
        return CompletableFuture.completedFuture(Optional.of(describe(alarm)));
      }
    }
    if (!serializable && !health.hasLeader()) {
      return CompletableFuture.completedFuture(Optional.of("RAFT NO LEADER"));
    }
    CompletableFuture<Optional<String>> read =
        serializable ? health.checkSerializableRead() : health.checkLinearizableRead();
    return read.thenApply(reason -> reason.map(why -> "RANGE ERROR:" + why));
  }

  private HttpReply toReply(Optional<String> reason) {
    String body =
        "{\"health\":\"%s\",\"reason\":\"%s\"}"
            .formatted(reason.isEmpty(), Json.escape(reason.orElse("")));
    if (reason.isPresent()) {
      unhealthy.increment();
      return HttpReply.error(503, body);
    }
    healthy.increment();
    return HttpReply.of(200, HttpReply.TEXT, body);
  }

  private static String describe(AlarmType alarm) {
    return switch (alarm) {
      case NOSPACE -> "ALARM NOSPACE";
      case CORRUPT -> "ALARM CORRUPT";
      case NONE, UNRECOGNIZED -> "ALARM UNKNOWN";
    };
  }
}
