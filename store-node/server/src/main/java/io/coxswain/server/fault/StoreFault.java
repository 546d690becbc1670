package io.coxswain.server.fault;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/// A fatal error of a member. Its message says what happened, why, and what to do. The top-level
/// handler prints the message and exits with code 1.
public final class StoreFault extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final FaultCode code;
  private final String because;

  /// @param happened a clause without a full stop
  /// @param because a clause that fits after "because", without a full stop
  /// @param remedy one or more whole sentences
  public StoreFault(FaultCode code, String happened, String because, String remedy) {
    this(code, happened, because, remedy, null);
  }

  /// @param cause the failure underneath, if there is one
  public StoreFault(
      FaultCode code, String happened, String because, String remedy, @Nullable Throwable cause) {
    requireNonNull(code, "code is null");
    super("%s, because %s. %s [%s]".formatted(happened, because, remedy, code), cause);
    this.code = code;
    this.because = because;
  }

  public FaultCode code() {
    return code;
  }

  /// Returns only the reason, for a caller that builds a message with a different remedy.
  public String because() {
    return because;
  }
}
