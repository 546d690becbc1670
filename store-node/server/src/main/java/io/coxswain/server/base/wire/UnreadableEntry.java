package io.coxswain.server.base.wire;

/// Thrown when this version cannot decode a Raft entry. In the WAL, that means corruption or an
/// entry from a newer version. A peer's message with such an entry is rejected.
public final class UnreadableEntry extends Exception {
  private static final long serialVersionUID = 1L;

  public UnreadableEntry(String why) {
    super(why);
  }

  public UnreadableEntry(String why, Throwable cause) {
    super(why, cause);
  }
}
