package io.coxswain.client;

import io.coxswain.api.backup.ReadLogResponse;

/// Interprets a member's responses to reads of its Raft log.
public final class LogResponses {
  private LogResponses() {}

  /// Whether the member has applied the requested entry and then discarded it.
  public static boolean isReleased(long fromIndex, ReadLogResponse response) {
    return fromIndex > 0
        && fromIndex <= response.getAppliedIndex()
        && response.getEntriesCount() == 0;
  }
}
