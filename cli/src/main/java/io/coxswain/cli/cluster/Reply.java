package io.coxswain.cli.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The outcome of a request to one member.
///
/// @param answer the response, or empty if the request failed
/// @param silence the reason for the failure, or empty on success
/// @param certificateEnd the expiry time of the certificate that the member presented
public record Reply<T>(
    String member, Optional<T> answer, String silence, Optional<Instant> certificateEnd) {
  public static <T> Reply<T> silent(String member, String why) {
    return new Reply<>(member, Optional.empty(), why, Optional.empty());
  }

  /// @param silences the result of [#silences], which is empty if there was no member to query
  public static UserError noneResponds(String cluster, String silences) {
    return new UserError(
        "no member of %s responds.%s",
        cluster, silences.isEmpty() ? " No member is running." : silences);
  }

  /// Lists the members whose request failed and the reasons, each on a new, indented line.
  public static String silences(List<? extends Reply<?>> replies) {
    return replies.stream()
        .filter(reply -> reply.answer().isEmpty())
        .map(reply -> "\n  %s: %s".formatted(reply.member(), reply.silence()))
        .collect(Collectors.joining());
  }
}
