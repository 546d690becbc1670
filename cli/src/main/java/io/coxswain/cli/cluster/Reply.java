package io.coxswain.cli.cluster;

import java.time.Instant;
import java.util.Optional;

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
}
