package io.coxswain.cli.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The outcome of a request to one member.
///
/// @param response the response, or empty if the request failed
/// @param failure the reason for the failure, or empty on success
/// @param certificateExpiry the expiry time of the certificate that the member presented
public record Reply<T>(
    String member, Optional<T> response, String failure, Optional<Instant> certificateExpiry) {
  public static <T> Reply<T> failed(String member, String reason) {
    return new Reply<>(member, Optional.empty(), reason, Optional.empty());
  }

  /// @param failures the result of [#describeFailures], which is empty if there was no member to query
  public static UserError noResponseError(String cluster, String failures) {
    return new UserError(
        "no member of %s responds.%s",
        cluster, failures.isEmpty() ? " No member is running." : failures);
  }

  /// Lists the members whose request failed and the reasons, each on a new, indented line.
  public static String describeFailures(List<? extends Reply<?>> replies) {
    return replies.stream()
        .filter(reply -> reply.response().isEmpty())
        .map(reply -> "\n  %s: %s".formatted(reply.member(), reply.failure()))
        .collect(Collectors.joining());
  }
}
