package io.coxswain.cli.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// What came of a question to one member.
///
/// @param answer empty: none came
/// @param silence why not; else empty
/// @param certificateEnd of the certificate that the member has shown
public record Reply<T>(
    String member, Optional<T> answer, String silence, Optional<Instant> certificateEnd) {
  public static <T> Reply<T> silent(String member, String why) {
    return new Reply<>(member, Optional.empty(), why, Optional.empty());
  }

  /// @param silences from [#silences]; empty if there was no member to ask
  public static UserError noneResponds(String cluster, String silences) {
    return new UserError(
        "no member of %s responds.%s",
        cluster, silences.isEmpty() ? " No member is running." : silences);
  }

  /// Who has not answered, and why: each on a new, indented line.
  public static String silences(List<? extends Reply<?>> replies) {
    return replies.stream()
        .filter(reply -> reply.answer().isEmpty())
        .map(reply -> "\n  %s: %s".formatted(reply.member(), reply.silence()))
        .collect(Collectors.joining());
  }
}
