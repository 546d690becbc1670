package io.coxswain.operator.view;

/// The kinds of connection that a member's ports accept.
public enum Transport {
  /// Connections without TLS.
  PLAINTEXT,
  /// Connections with and without TLS, while TLS is being turned on or off.
  BOTH,
  /// Connections with TLS.
  TLS;

  /// Whether the member has certificates, and so can also call others over TLS.
  public boolean acceptsTls() {
    return this != PLAINTEXT;
  }

  public boolean acceptsPlaintext() {
    return this != TLS;
  }
}
