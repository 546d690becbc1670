package io.coxswain.server.statemachine.watch;

/// Thrown when a stream has too many pending commands because its client does not read the
/// responses. The stream must then be closed. It has no stack trace, because it is an expected
/// client error.
public final class TooManyWatchCommands extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public TooManyWatchCommands() {
    super(
        "too many or too large watch requests are pending on this stream; read the"
            + " responses, or use several streams",
        null,
        false,
        false);
  }
}
