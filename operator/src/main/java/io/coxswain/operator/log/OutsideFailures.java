package io.coxswain.operator.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.fasterxml.jackson.core.JacksonException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/// Replaces the stack trace of an API server or network error with a `reason` field, because the
/// trace does not explain such errors. It is a Logback filter because the framework logs them
/// itself, at every watch attempt.
public final class OutsideFailures extends TurboFilter {
  /// Bounds the walk along a cause chain, which can be cyclic.
  private static final int CAUSES_MAX = 20;

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable thrown) {
    if (format == null || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
      return FilterReply.NEUTRAL;
    }
    Optional<String> reason =
        reason(thrown != null ? thrown : MessageFormatter.getThrowableCandidate(arguments));
    if (reason.isEmpty()) {
      return FilterReply.NEUTRAL;
    }
    logger
        .atLevel(org.slf4j.event.Level.valueOf(level.toString()))
        .addKeyValue("reason", reason.get())
        .log(MessageFormatter.arrayFormat(format, arguments).getMessage());
    return FilterReply.DENY;
  }

  /// The message of the innermost external cause; empty if there is none.
  private static Optional<String> reason(@Nullable Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX).toList();
    return causes.reversed().stream().flatMap(cause -> externalMessage(cause).stream()).findFirst();
  }

  private static Optional<String> externalMessage(Throwable cause) {
    return switch (cause) {
      case KubernetesClientException refusal when refusal.getCode() > 0 ->
          Optional.ofNullable(refusal.getStatus())
              .map(status -> status.getMessage())
              .or(() -> Optional.of("HTTP status " + refusal.getCode()));
      // A JSON mapping error is an IOException too, but indicates a bug, so it keeps its trace.
      case JacksonException _ -> Optional.empty();
      case IOException _, TimeoutException _ -> Optional.of(cause.toString());
      default -> Optional.empty();
    };
  }
}
