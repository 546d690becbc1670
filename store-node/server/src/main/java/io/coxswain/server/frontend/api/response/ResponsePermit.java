package io.coxswain.server.frontend.api.response;

/// The memory reserved for a response until its client has read it.
public interface ResponsePermit {

  /// Records that the client has read the previous write, and that a write of `bytes` follows. A
  /// response that makes no progress for too long is aborted.
  void recordProgress(long bytes);

  /// Releases the memory after the client has read the response or disconnected. Idempotent.
  void release();
}
