package io.coxswain.tools.standby;

import io.coxswain.api.standby.PromotionRequest;
import io.coxswain.api.standby.PromotionRequest.State;
import io.coxswain.client.Failures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the promotions that are requested from the replicator, once for each name. Thread-safe.
public final class PromotionRequests {
  private static final Logger LOG = LoggerFactory.getLogger(PromotionRequests.class);

  private final Promotion promotion;
  private final Executor executor;
  private final Set<String> seen = new HashSet<>();
  private Optional<PromotionRequest> last = Optional.empty();

  /// The kind of promotion that a request asks for. It is the first constant whose prefix starts
  /// the request's name.
  public enum Kind {
    UNFENCE("force-unfence-"),
    FORCE("force-"),
    FENCE("fence-"),
    SWITCH("");

    private final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }

    static Kind of(String name) {
      return Stream.of(values())
          .filter(kind -> name.startsWith(kind.prefix))
          .findFirst()
          .orElseThrow();
    }
  }

  /// Executes a request, using new connections to both clusters.
  public interface Promotion {
    void run(Kind kind, Consumer<String> progress) throws IOException;
  }

  /// @param executor must not queue: a forced promotion cannot wait for a switchover that hangs
  public PromotionRequests(Promotion promotion, Executor executor) {
    this.promotion = promotion;
    this.executor = executor;
  }

  /// @param name the request's name, whose prefix gives its [Kind]
  public synchronized void accept(String name) {
    if (seen.add(name)) {
      last = Optional.of(PromotionRequest.newBuilder().setName(name).build());
      executor.execute(() -> run(name));
    }
  }

  public synchronized Optional<PromotionRequest> lastRequest() {
    return last;
  }

  private void run(String name) {
    Kind kind = Kind.of(name);
    List<String> steps = new ArrayList<>();
    try {
      promotion.run(
          kind,
          step -> {
            steps.add(step);
            update(name, State.RUNNING, step);
          });
      update(
          name, State.SUCCEEDED, kind == Kind.SWITCH ? steps.getLast() : String.join(" ", steps));
    } catch (IOException | RuntimeException failed) {
      update(name, State.FAILED, Failures.describe(failed));
    }
  }

  private synchronized void update(String name, State state, String message) {
    LOG.atInfo()
        .addKeyValue("request", name)
        .addKeyValue("reason", message)
        .log(state == State.FAILED ? "the promotion failed" : "the promotion made progress");
    last =
        last.map(latest ->
            latest.getName().equals(name)
                ? latest.toBuilder().setState(state).setMessage(message).build()
                : latest);
  }
}
