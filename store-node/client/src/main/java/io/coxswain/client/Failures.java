package io.coxswain.client;

import io.coxswain.api.error.WireError;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/// Classifies exceptions, and turns them into messages for users.
public final class Failures {
  /// The description of a call whose deadline has passed.
  public static final String TIMED_OUT = "the request timed out";

  private Failures() {}

  public static boolean hasWireError(Throwable failed, WireError error) {
    return error.text().equals(Status.fromThrowable(failed).getDescription());
  }

  public static boolean isUnimplemented(Throwable failed) {
    return Status.fromThrowable(failed).getCode() == Status.Code.UNIMPLEMENTED;
  }

  /// Whether another member, a new login or a later attempt may succeed.
  public static boolean isTransient(Throwable failed) {
    return switch (Status.fromThrowable(failed).getCode()) {
      case UNAVAILABLE, DEADLINE_EXCEEDED, UNAUTHENTICATED -> true;
      default -> hasWireError(failed, WireError.TOO_MANY_REQUESTS);
    };
  }

  /// Describes a failure. Where possible, the text omits details that vary between attempts.
  public static String describe(Throwable failed) {
    return switch (failed) {
      case StatusRuntimeException late
          when late.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED ->
          TIMED_OUT;
      case StatusRuntimeException call when call.getCause() != null -> describe(call.getCause());
      case ClosedChannelException _ -> "the connection was closed before a response arrived";
      case NoSuchFileException missing -> "file not found: " + missing.getFile();
      case AccessDeniedException denied -> "permission denied: " + denied.getFile();
      case FileSystemException _ -> failed.toString();
      default -> Objects.requireNonNullElse(failed.getMessage(), failed.toString());
    };
  }
}
