package io.coxswain.operator.storeclient;

import java.util.Optional;

/// The outcome of a request to a member. The cases are distinct so that callers do not mistake an
/// unknown state for an unhealthy or absent member.
public sealed interface MemberCallResult<T> {
  /// The request succeeded.
  record Answered<T>(T value) implements MemberCallResult<T> {}

  /// The member rejected the request.
  record Refused<T>(Refusal refusal, String why) implements MemberCallResult<T> {}

  /// No response arrived in time. The member may be down, partitioned or slow, and the request may
  /// still have taken effect.
  record Unreachable<T>(String why) implements MemberCallResult<T> {}

  /// No request was sent, for example because the pod has no IP address yet.
  record NotAsked<T>(String why) implements MemberCallResult<T> {}

  /// Why a member rejected a request.
  enum Refusal {
    /// The request was based on outdated state. The caller must observe the cluster again.
    STALE,
    /// A precondition is not met yet.
    NOT_NOW,
    /// The member does not implement the call.
    UNSUPPORTED,
    /// Any other error.
    OTHER
  }

  /// The response, or empty if the request did not succeed.
  default Optional<T> response() {
    return switch (this) {
      case Answered<T>(T value) -> Optional.of(value);
      case Refused<T> _, Unreachable<T> _, NotAsked<T> _ -> Optional.empty();
    };
  }

  /// Why the request did not succeed, or an empty string if it did.
  default String failureReason() {
    return switch (this) {
      case Answered<T> _ -> "";
      case Refused<T>(Refusal _, String why) -> why;
      case Unreachable<T>(String why) -> why;
      case NotAsked<T>(String why) -> why;
    };
  }
}
